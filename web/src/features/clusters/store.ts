import { createStore } from '../../lib/createStore.ts'
import { usePathname } from '../../lib/routing/navigation.ts'
import { matchPath } from '../../lib/routing/urlPath.ts'
import type { Cluster } from './clusterState.ts'

type Clusters = Readonly<Record<string, Cluster>>

/** The live state by cluster key. Node names and guest IDs are unique only within a cluster. */
export const useClusterStore = createStore<{ readonly clusters: Clusters }>('clusters', () => ({
  clusters: {},
}))

/** When each cluster's last message arrived, by the browser's clock. Separate, so that a heartbeat renders no rows. */
export const useLastUpdateStore = createStore<{ readonly receivedAt: Readonly<Record<string, number>> }>(
  'lastUpdate',
  () => ({ receivedAt: {} }),
)

export const markClusterUpdated = (key: string): void =>
  useLastUpdateStore.setState(({ receivedAt }) => ({ receivedAt: { ...receivedAt, [key]: Date.now() } }))

export const setCluster = (cluster: Cluster): void =>
  useClusterStore.setState(({ clusters }) => ({ clusters: { ...clusters, [cluster.key]: cluster } }))

/** Removes the clusters whose key is not in `keys`. */
export const retainClusters = (keys: ReadonlySet<string>): void =>
  useClusterStore.setState((state) => {
    const retained = Object.entries(state.clusters).filter(([key]) => keys.has(key))
    return retained.length === Object.keys(state.clusters).length
      ? state
      : { clusters: Object.fromEntries(retained) }
  })

export function clusterKeyFromPath(path: string): string | null {
  const [first, key] = path.split('/').filter(Boolean)
  if (first !== 'c' || !key) {
    return null
  }
  return matchPath('/c/:cluster', `/c/${key}`)?.cluster ?? null
}

/** The last selected cluster, for pages whose URL names none. */
const useSelectionStore = createStore<{ readonly key: string | null }>('clusterSelection', () => ({
  key: clusterKeyFromPath(location.pathname),
}))

usePathname.subscribe(({ path }) => {
  const key = clusterKeyFromPath(path)
  if (key !== null) {
    useSelectionStore.setState({ key })
  }
})

function resolveClusterKey(path: string, selected: string | null, clusters: Clusters): string | null {
  const fromPath = clusterKeyFromPath(path)
  if (fromPath !== null) {
    return fromPath
  }
  return selected !== null && selected in clusters ? selected : (Object.keys(clusters).sort()[0] ?? null)
}

/** The current cluster: the one in the URL, otherwise the last selected one, otherwise the first by key. */
export function useClusterKey(): string | null {
  const path = usePathname((state) => state.path)
  const selected = useSelectionStore((state) => state.key)
  return useClusterStore(({ clusters }) => resolveClusterKey(path, selected, clusters))
}

/** The current cluster, for event handlers. */
export const getCurrentClusterKey = (): string | null =>
  resolveClusterKey(
    usePathname.getState().path,
    useSelectionStore.getState().key,
    useClusterStore.getState().clusters,
  )

/** Selects a cluster without changing the URL. */
export const selectCluster = (key: string): void => useSelectionStore.setState({ key })

/** The last selected cluster, even if no data has arrived for it. */
export const getLastSelectedClusterKey = (): string | null => useSelectionStore.getState().key

export function useCluster<T>(select: (cluster: Cluster) => T): T | null {
  const key = useClusterKey()
  return useClusterStore((state) => {
    const cluster = key === null ? undefined : state.clusters[key]
    return cluster ? select(cluster) : null
  })
}

/** Names `guest/100` as "web (100)", and other targets by their type, such as "node pve1". */
export function formatTarget(cluster: Cluster | undefined, target: string): string {
  const guest = target.startsWith('guest/') && cluster?.guests.get(Number(target.slice('guest/'.length)))
  return guest ? `${guest.name} (${guest.vmid})` : target.replace('/', ' ')
}
