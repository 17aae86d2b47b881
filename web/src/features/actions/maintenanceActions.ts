import type { GuestView } from '../../contract/hubs.gen.ts'
import type { ResourceAction, UpgradeDialog } from './store.ts'

const withOptions = (upgrade: ResourceAction, dialog: UpgradeDialog): readonly ResourceAction[] => [
  upgrade,
  { ...upgrade, label: 'Select updates…', dialog },
]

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
  return [
    { ...common, label: 'Check', title: `Check ${node} for updates`, tool: 'refresh_updates' },
    ...(hasUpdates
      ? withOptions(
          { ...common, label: 'Update…', title: `Update ${node}`, tool: 'upgrade_node' },
          { kind: 'upgradeNode', cluster, node },
        )
      : []),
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

/** A VM is upgraded in the guest update dialog instead. */
export function getGuestUpdateActions(
  cluster: string,
  { vmid, name, type }: GuestView,
  hasUpdates: boolean,
): readonly ResourceAction[] {
  const common = { args: { guest: vmid, cluster }, danger: false }
  const isVm = type === 'vm'
  return [
    {
      ...common,
      label: 'Check',
      title: `Check ${name} (${vmid}) for updates`,
      tool: isVm ? 'refresh_vm_updates' : 'refresh_container_updates',
    },
    ...(hasUpdates && !isVm
      ? withOptions(
          { ...common, label: 'Update…', title: `Update ${name} (${vmid})`, tool: 'upgrade_container' },
          { kind: 'upgradeContainer', cluster, vmid, name },
        )
      : []),
  ]
}
