import { useClusterListStore } from '../../features/clusters/clusterListStore.ts'
import { clusterKeyFromPath, getCurrentClusterKey, useClusterKey } from '../../features/clusters/store.ts'
import { createStore } from '../../lib/createStore.ts'
import { usePathname } from '../../lib/routing/navigation.ts'
import type { ScopedPage } from '../../lib/routing/paths.ts'

/** Maps the path segment after the cluster to the list page that it belongs to. */
const SCOPED_PAGES = new Map<string, ScopedPage>([
  ['overview', 'overview'],
  ['past', 'overview'],
  ['guests', 'guests'],
  ['guest', 'guests'],
  ['apps', 'apps'],
  ['nodes', 'nodes'],
  ['node', 'nodes'],
  ['storage', 'storage'],
  ['capacity', 'capacity'],
  ['ha', 'ha'],
  ['power', 'power'],
  ['backups', 'backups'],
  ['updates', 'updates'],
  ['problems', 'problems'],
  ['activity', 'activity'],
  ['tasks', 'tasks'],
  ['automation', 'automation'],
])

/** Returns the list page that a path belongs to, or null if the page shows no cluster data. */
export function getScopedPage(path: string): ScopedPage | null {
  const segments = path.split('/').filter(Boolean)
  const segment = segments[0] === 'c' ? (segments[2] ?? 'overview') : segments[0]
  return SCOPED_PAGES.get(segment ?? '') ?? null
}

/** Whether the last page with cluster data showed all clusters. Other pages keep that choice. */
const useScopeStore = createStore('scope', () => ({ allClusters: false }))

function trackScope({ path }: { readonly path: string }): void {
  if (getScopedPage(path) !== null) {
    useScopeStore.setState({ allClusters: clusterKeyFromPath(path) === null })
  }
}

trackScope(usePathname.getState())
usePathname.subscribe(trackScope)

function resolveScope(allClusters: boolean, clusterCount: number, current: string | null): string {
  return allClusters && clusterCount > 1 ? '' : (current ?? '')
}

/** The key of the selected cluster, or an empty string for "All clusters". */
export function useScope(): string {
  const allClusters = useScopeStore((state) => state.allClusters)
  const clusterCount = useClusterListStore(({ list }) => list?.length ?? 0)
  return resolveScope(allClusters, clusterCount, useClusterKey())
}

export function getScope(): string {
  const clusterCount = useClusterListStore.getState().list?.length ?? 0
  return resolveScope(useScopeStore.getState().allClusters, clusterCount, getCurrentClusterKey())
}
