import { create } from 'zustand'
import { matchPath } from '../../lib/urlPath.ts'
import { useLocation } from '../../lib/navigation.ts'
import type { Cluster } from './clusterState.ts'

/** Node names and vmids are unique only within a cluster, so everything hangs below its key. */
export const useClusterStore = create<{ readonly clusters: Readonly<Record<string, Cluster>> }>(() => ({ clusters: {} }))

/** When anything of a cluster last arrived here, by our own clock; apart, so that a heartbeat renders no rows. */
export const useLastUpdateStore = create<{ readonly receivedAt: Readonly<Record<string, number>> }>(() => ({ receivedAt: {} }))

export const markClusterUpdated = (key: string): void =>
  useLastUpdateStore.setState(({ receivedAt: at }) => ({ receivedAt: { ...at, [key]: Date.now() } }))

export const setCluster = (cluster: Cluster): void =>
  useClusterStore.setState(({ clusters: all }) => ({ clusters: { ...all, [cluster.key]: cluster } }))

/** What is no longer watched leaves the screen. */
export const retainClusters = (keys: ReadonlySet<string>): void =>
  useClusterStore.setState((old) => {
    const kept = Object.entries(old.clusters).filter(([key]) => keys.has(key))
    return kept.length === Object.keys(old.clusters).length ? old : { clusters: Object.fromEntries(kept) }
  })

export function clusterKeyFromPath(path: string): string | null {
  const [first, key] = path.split('/').filter(Boolean)
  return first === 'c' && key ? (matchPath('/c/:cluster', `/c/${key}`)?.cluster ?? null) : null
}

/** The cluster that was last looked at, for pages that belong to none. */
const useLooked = create<{ readonly at: string | null }>(() => ({ at: clusterKeyFromPath(location.pathname) }))

useLocation.subscribe(({ path }) => {
  const at = clusterKeyFromPath(path)
  if (at !== null) {
    useLooked.setState({ at })
  }
})

function onScreen(
  path: string,
  looked: string | null,
  all: Readonly<Record<string, Cluster>>,
): string | null {
  const named = clusterKeyFromPath(path)
  if (named !== null) {
    return named
  }
  return looked !== null && looked in all ? looked : (Object.keys(all).sort()[0] ?? null)
}

/** The cluster on screen: the one in the address, else the one looked at before, else the first by key. */
export function useClusterKey(): string | null {
  const path = useLocation((state) => state.path)
  const looked = useLooked((state) => state.at)
  return useClusterStore(({ clusters: all }) => onScreen(path, looked, all))
}

/** The same, for what happens at the press of a key. */
export const getCurrentClusterKey = (): string | null =>
  onScreen(useLocation.getState().path, useLooked.getState().at, useClusterStore.getState().clusters)

/** Turns to a cluster that the address does not name. */
export const selectCluster = (key: string): void => useLooked.setState({ at: key })

/** The cluster last turned to, be anything known of it or not. */
export const getLastSelectedClusterKey = (): string | null => useLooked.getState().at

export function useCluster<T>(select: (cluster: Cluster) => T): T | null {
  const key = useClusterKey()
  return useClusterStore((state) => {
    const cluster = key === null ? undefined : state.clusters[key]
    return cluster ? select(cluster) : null
  })
}
