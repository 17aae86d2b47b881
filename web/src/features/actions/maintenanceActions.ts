import type { GuestView } from '../../contract/hubs.gen.ts'
import type { ResourceAction } from './store.ts'

export const getMaintenanceAction = (cluster: string, node: string): ResourceAction => ({
  label: 'Update and reboot…',
  title: `Update and reboot ${node}`,
  tool: 'maintain_node',
  args: { node, cluster },
  danger: false,
  dialog: { kind: 'maintenance', cluster, node },
})

export function getNodeUpdateActions(
  cluster: string,
  node: string,
  hasUpdates: boolean,
): readonly ResourceAction[] {
  const common = { args: { node, cluster }, danger: false }
  const upgrade = { ...common, label: 'Update…', title: `Update ${node}`, tool: 'upgrade_node' }
  const dialog = { kind: 'upgradeNode', cluster, node } as const
  return [
    { ...common, label: 'Check', title: `Check ${node} for updates`, tool: 'refresh_updates' },
    ...(hasUpdates ? [upgrade, { ...upgrade, label: 'Select updates…', dialog }] : []),
    getMaintenanceAction(cluster, node),
  ]
}

export function getNodeUpkeepActions(cluster: string, node: string): readonly ResourceAction[] {
  const common = { args: { node, cluster }, danger: false }
  return [
    {
      ...common,
      label: 'Use the no-subscription repository',
      title: `Switch ${node} to the no-subscription repository`,
      tool: 'switch_repository',
    },
    {
      ...common,
      label: 'Remove old kernels',
      title: `Remove the old kernels of ${node}`,
      tool: 'remove_old_kernels',
    },
    {
      ...common,
      label: 'Check upgrade readiness',
      title: `Check ${node} for the next major version`,
      tool: 'check_upgrade_readiness',
      dialog: { kind: 'upgradeReadiness', cluster, node },
    },
  ]
}

export const getGuestCheckAction = (cluster: string, { vmid, name, type }: GuestView): ResourceAction => ({
  label: 'Check',
  title: `Check ${name} (${vmid}) for updates`,
  tool: type === 'vm' ? 'refresh_vm_updates' : 'refresh_container_updates',
  args: { guest: vmid, cluster },
  danger: false,
})
