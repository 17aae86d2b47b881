import type { Cluster } from './clusterState.ts'
import { useClusterStore } from './store.ts'

/** HA and replication are hidden on a single node, unless it has HA guests. */
export const supportsHa = ({ nodes, guests }: Cluster): boolean =>
  nodes.size > 1 || [...guests.values()].some(({ haState }) => haState !== null)

/** Whether the cluster shows HA and replication; for an empty key, whether any cluster does. */
export const useSupportsHa = (cluster: string): boolean =>
  useClusterStore(({ clusters }) =>
    Object.values(clusters).some((state) => (cluster === '' || state.key === cluster) && supportsHa(state)),
  )
