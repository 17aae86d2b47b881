import type { Cluster } from './clusterState.ts'
import { useClusterStore } from './store.ts'

/** False only if the cluster is known to have one node, where a migration is impossible. */
export const hasOtherNodes = (cluster: Cluster | undefined): boolean => cluster?.nodes.size !== 1

export const useHasOtherNodes = (cluster: string): boolean =>
  useClusterStore(({ clusters }) => hasOtherNodes(clusters[cluster]))
