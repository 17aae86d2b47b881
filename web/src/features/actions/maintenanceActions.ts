import type { ResourceAction } from './resourceActions.ts'

/** What can be done to the packages of a node. */
export const getNodeUpdateActions = (cluster: string, node: string, pending: boolean): readonly ResourceAction[] => [
  {
    label: 'Look anew',
    title: `Look for updates of ${node}`,
    tool: 'refresh_updates',
    args: { node, cluster },
    danger: false,
  },
  ...(pending
    ? [
        {
          word: 'Upgrade',
          title: `Upgrade ${node}`,
          tool: 'upgrade_node',
          args: { node, cluster },
          danger: false,
        },
      ]
    : []),
  getMaintenanceAction(cluster, node),
]

export const getMaintenanceAction = (cluster: string, node: string): ResourceAction => ({
  label: 'Maintain it…',
  title: `Empty, upgrade and restart ${node}, and bring its guests back`,
  tool: 'maintain_node',
  args: { node, cluster },
  danger: false,
  opensForm: true,
})

/** The same for a container that runs. */
export const getContainerUpdateActions = (
  cluster: string,
  guest: number,
  name: string,
  pending: boolean,
): readonly ResourceAction[] => [
  {
    label: 'Look anew',
    title: `Look for updates of ${name}`,
    tool: 'refresh_container_updates',
    args: { guest, cluster },
    danger: false,
  },
  ...(pending
    ? [
        {
          word: 'Upgrade',
          title: `Upgrade ${name}`,
          tool: 'upgrade_container',
          args: { guest, cluster },
          danger: false,
        },
      ]
    : []),
]
