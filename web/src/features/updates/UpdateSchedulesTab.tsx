import { useIsScopedUser } from '../auth/store.ts'
import { SchedulesPanel } from '../automation/schedules/SchedulesTab.tsx'

const UPDATE_TOOLS = [
  'check_all_guests',
  'maintain_node',
  'refresh_container_updates',
  'refresh_updates',
  'refresh_vm_updates',
  'rolling_update',
  'safe_update_guest',
  'upgrade_node',
]

const GUEST_PRESET = {
  label: 'Schedule guest updates…',
  draft: { tool: 'safe_update_guest', args: {} },
}

const NODE_PRESET = {
  label: 'Schedule node updates…',
  draft: { tool: 'rolling_update', args: { only_if_needed: true } },
}

export function UpdateSchedulesTab({ cluster }: { readonly cluster: string }) {
  const presets = useIsScopedUser() ? [GUEST_PRESET] : [NODE_PRESET, GUEST_PRESET]
  return <SchedulesPanel cluster={cluster} title="Update schedules" tools={UPDATE_TOOLS} presets={presets} />
}
