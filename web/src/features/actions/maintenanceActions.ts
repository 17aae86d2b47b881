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
    { ...common, label: 'Refresh', title: `Check ${node} for updates`, tool: 'refresh_updates' },
    ...(hasUpdates
      ? withOptions(
          { ...common, label: 'Upgrade', title: `Upgrade ${node}`, tool: 'upgrade_node' },
          { kind: 'upgradeNode', cluster, node },
        )
      : []),
    getMaintenanceAction(cluster, node),
  ]
}

export function getContainerUpdateActions(
  cluster: string,
  guest: number,
  name: string,
  hasUpdates: boolean,
): readonly ResourceAction[] {
  const common = { args: { guest, cluster }, danger: false }
  return [
    { ...common, label: 'Refresh', title: `Check ${name} for updates`, tool: 'refresh_container_updates' },
    ...(hasUpdates
      ? withOptions(
          { ...common, label: 'Upgrade', title: `Upgrade ${name}`, tool: 'upgrade_container' },
          { kind: 'upgradeContainer', cluster, vmid: guest, name },
        )
      : []),
  ]
}
