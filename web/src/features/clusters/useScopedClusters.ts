import { useShallow } from 'zustand/react/shallow'
import { compareText } from '../../lib/compareText.ts'
import type { Cluster } from './clusterState.ts'
import { useClusterStore } from './store.ts'

/** The live state of one cluster, or of all clusters (sorted by key) when `cluster` is empty. */
export function useScopedClusters(cluster: string): readonly Cluster[] {
  return useClusterStore(
    useShallow(({ clusters }) =>
      Object.values(clusters)
        .filter(({ key }) => cluster === '' || key === cluster)
        .sort((a, b) => compareText(a.key, b.key)),
    ),
  )
}
