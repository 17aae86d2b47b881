import type { GuestView } from '../../contract/hubs.gen.ts'
import { getMaintenanceAction } from './maintenanceActions.ts'
import type { GuestDialog, ResourceAction } from './store.ts'

export type { ResourceAction }

export const formatGuest = ({ name, vmid }: Pick<GuestView, 'name' | 'vmid'>): string => `${name} (${vmid})`

const powerTools = {
  vm: { start: 'start_vm', shutdown: 'shutdown_vm', reboot: 'restart_vm', stop: 'stop_vm' },
  container: {
    start: 'start_container',
    shutdown: 'shutdown_container',
    reboot: 'restart_container',
    stop: 'stop_container',
  },
} as const

function createGuestAction(cluster: string, guest: GuestView, label: string, tool: string): ResourceAction {
  return {
    label,
    title: `${label} ${formatGuest(guest)}`,
    confirmLabel: `${label} ${guest.type === 'vm' ? 'VM' : 'container'}`,
    tool,
    args: { guest: guest.vmid, cluster },
    danger: false,
  }
}

/** The power actions that apply to the guest's current status. */
export function getGuestPowerActions(cluster: string, guest: GuestView): readonly ResourceAction[] {
  if (guest.template || guest.missing) {
    return []
  }
  const action = (label: string, tool: string) => createGuestAction(cluster, guest, label, tool)
  const tools = powerTools[guest.type]
  const isVm = guest.type === 'vm'
  const stop = { ...action('Stop', tools.stop), danger: true }
  switch (guest.status) {
    case 'stopped':
      return [action('Start', tools.start)]
    case 'running':
      return [
        action('Shut down', tools.shutdown),
        action('Reboot', tools.reboot),
        ...(isVm ? [action('Pause', 'suspend_vm')] : []),
        stop,
      ]
    case 'paused':
      return isVm ? [action('Resume', 'resume_vm'), stop] : []
    case 'suspended':
      // A hibernated VM resumes when it is started.
      return guest.lock === 'suspended' ? [action('Start', tools.start)] : []
    default:
      return []
  }
}

export const getConvertAction = (cluster: string, guest: GuestView): ResourceAction => ({
  label: 'Convert to template…',
  title: `Convert ${formatGuest(guest)} to a template`,
  confirmLabel: 'Convert to template',
  tool: 'convert_to_template',
  args: { guest: guest.vmid, cluster },
  danger: false,
})

export function getGuestManagementActions(cluster: string, guest: GuestView): readonly ResourceAction[] {
  if (guest.missing) {
    return []
  }
  const withDialog = (label: string, tool: string, kind: GuestDialog['kind']): ResourceAction => ({
    ...createGuestAction(cluster, guest, label, tool),
    label: `${label}…`,
    dialog: { kind, cluster, vmid: guest.vmid },
  })
  const clone = withDialog('Clone', 'clone_guest', 'clone')
  const remove = { ...withDialog('Delete', 'delete_guest', 'delete'), danger: true }
  if (guest.template) {
    return [clone, remove]
  }
  return [
    ...(guest.lock === null ? [] : [createGuestAction(cluster, guest, 'Unlock', 'unlock_guest')]),
    withDialog('Migrate', 'migrate_guest', 'migrate'),
    withDialog('Edit', 'update_guest', 'edit'),
    withDialog('Add space', 'add_space', 'addSpace'),
    withDialog('Resize disk', 'resize_disk', 'resize'),
    clone,
    getConvertAction(cluster, guest),
    withDialog('Take snapshot', 'create_snapshot', 'snapshot'),
    withDialog('Roll back', 'rollback_snapshot', 'rollback'),
    withDialog('Back up', 'backup_guest', 'backup'),
    {
      label: 'Restore…',
      title: `Restore ${formatGuest(guest)}`,
      tool: 'restore_backup',
      args: { node: guest.node, cluster },
      danger: false,
      dialog: { kind: 'restore', cluster, vmid: guest.vmid },
    },
    remove,
  ]
}

export const getNodeActions = (cluster: string, node: string): readonly ResourceAction[] => [
  {
    label: 'Migrate all guests…',
    title: `Migrate all guests off ${node}`,
    tool: 'evacuate_node',
    args: { node, cluster },
    danger: false,
    dialog: { kind: 'evacuate', cluster, node },
  },
  getMaintenanceAction(cluster, node),
  {
    label: 'Reboot node',
    title: `Reboot ${node}`,
    tool: 'reboot_node',
    args: { node, cluster },
    danger: true,
  },
  {
    label: 'Shut down node',
    title: `Shut down ${node}`,
    tool: 'shutdown_node',
    args: { node, cluster },
    danger: true,
  },
]

export const getOfflineNodeActions = (cluster: string, node: string): readonly ResourceAction[] => [
  { label: 'Wake node', title: `Wake ${node}`, tool: 'wake_node', args: { node, cluster }, danger: false },
]

const bulkActions = [
  { action: 'start', label: 'Start', verb: 'Start' },
  { action: 'shutdown', label: 'Shut down', verb: 'Shut down' },
  { action: 'restart', label: 'Reboot', verb: 'Reboot' },
  { action: 'snapshot', label: 'Take snapshot', verb: 'Take snapshot of' },
  { action: 'backup', label: 'Back up', verb: 'Back up' },
  { action: 'stop', label: 'Stop', verb: 'Stop' },
] as const

/** The actions on all guests that match `selector`. `description` names them, such as "3 guests". */
export const getBulkActions = (
  cluster: string,
  description: string,
  selector: Readonly<Record<string, unknown>>,
): readonly ResourceAction[] =>
  bulkActions.map(({ action, label, verb }) => ({
    label,
    title: `${verb} ${description}`,
    confirmLabel: `${verb} guests`,
    tool: 'bulk_guests',
    args: { action, selector, cluster },
    danger: action === 'stop',
  }))
