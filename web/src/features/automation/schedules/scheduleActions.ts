import type { SelectOption } from '../../../components/forms/Select.tsx'
import type { GuestView } from '../../../contract/hubs.gen.ts'
import type { ToolView } from '../../../contract/rest.gen.ts'
import { compareText } from '../../../lib/compareText.ts'
import { getToolGuestType } from '../../actions/toolGuestType.ts'
import { type AccountRole, hasRole } from '../../auth/store.ts'
import { asSchema } from '../../tools/schema.ts'
import { formatAction, SNAPSHOT_TOOL } from './scheduleDisplay.tsx'

type GuestType = GuestView['type']

/**
 * The tools that the server refuses to schedule, create_snapshot, which has a scheduled variant, and
 * run_job, which is scheduled from its plan or report.
 */
const HIDDEN_TOOLS = new Set([
  'create_schedule',
  'create_snapshot',
  'delete_schedule',
  'forget',
  'limit_schedule_snapshots',
  'pause_schedule',
  'remember',
  'resume_schedule',
  'run_job',
  'transfer_file',
  'upload_file',
  'upload_iso',
])

/** Each pair is offered as one action, and the selected guest decides on the tool. */
const POWER_ACTIONS = [
  { label: 'Start guest', vm: 'start_vm', container: 'start_container' },
  { label: 'Shut down guest', vm: 'shutdown_vm', container: 'shutdown_container' },
  { label: 'Reboot guest', vm: 'restart_vm', container: 'restart_container' },
  { label: 'Force stop guest', vm: 'stop_vm', container: 'stop_container' },
] as const

const COMMON_TOOLS = [
  SNAPSHOT_TOOL,
  'backup_guest',
  'start_vm',
  'shutdown_vm',
  'restart_vm',
  'safe_update_guest',
  'test_restore',
  'bulk_guests',
  'rolling_update',
]

const TEMPLATE_TOOLS = new Set(['backup_guest', 'clone_guest', 'migrate_guest'])

const findPair = (tool: string) =>
  POWER_ACTIONS.find(({ vm, container }) => tool === vm || tool === container)

export const isSchedulable = (tool: ToolView, role: AccountRole | null): boolean =>
  tool.tier !== 'green' &&
  tool.tier !== 'black' &&
  tool.connected &&
  !tool.userOnly &&
  hasRole(role, tool.minRole) &&
  !HIDDEN_TOOLS.has(tool.name)

/** Returns the tool of a power action that applies to this type of guest. Other tools stay as they are. */
export const getToolFor = (tool: string, type: GuestType | undefined): string =>
  findPair(tool)?.[type ?? 'vm'] ?? tool

export const fitsGuest = (tool: string, { type, template }: GuestView): boolean =>
  (getToolGuestType(getToolFor(tool, type)) ?? type) === type && (!template || TEMPLATE_TOOLS.has(tool))

/** The common actions in a fixed order, then the others by name. Actions that do not fit `guest` are left out. */
export function getActionOptions(tools: readonly ToolView[], guest: GuestView | undefined): SelectOption[] {
  const getRank = (tool: string) => {
    const index = COMMON_TOOLS.indexOf(getToolFor(tool, 'vm'))
    return index === -1 ? COMMON_TOOLS.length : index
  }
  return tools
    .filter(({ name }) => getToolFor(name, guest?.type) === name)
    .filter(({ name, schema }) => !guest || !asSchema(schema).properties?.guest || fitsGuest(name, guest))
    .map(({ name }) => ({
      value: name,
      label: findPair(name)?.label ?? formatAction(name),
      group: getRank(name) < COMMON_TOOLS.length ? 'Common actions' : 'More actions',
    }))
    .sort((a, b) => getRank(a.value) - getRank(b.value) || compareText(a.label, b.label))
}
