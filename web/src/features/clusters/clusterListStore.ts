import type { ClusterEntry } from '../../contract/hubs.gen.ts'
import { createStore } from '../../lib/createStore.ts'
import { usePathname } from '../../lib/routing/navigation.ts'
import { clusterKeyFromPath, useClusterStore } from './store.ts'

/** The server's clusters, including those without data yet. Null until the list has arrived. */
export const useClusterListStore = createStore<{ readonly list: readonly ClusterEntry[] | null }>(
  'clusterList',
  () => ({
    list: null,
  }),
)

/** The cluster key in the URL if the server has no such cluster. Null while the list is loading. */
export function useUnknownClusterKey(): string | null {
  const key = usePathname(({ path }) => clusterKeyFromPath(path))
  const loaded = useClusterStore(({ clusters }) => key !== null && key in clusters)
  // A new cluster is listed before its first snapshot arrives.
  const listed = useClusterListStore(({ list }) => list === null || list.some((entry) => entry.key === key))
  return loaded || listed ? null : key
}
