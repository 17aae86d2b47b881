import { useQuery } from '@tanstack/react-query'
import type { DiscoveredCluster } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import { useClusterListStore } from '../clusters/clusterListStore.ts'
import { useOnEvent } from '../events/useOnEvent.ts'

const STALE_TIME_MS = 60_000

export const DISCOVERED_CLUSTERS_KEY = 'discovered-clusters'

/** The clusters for which app discovery is on. An empty `cluster` means all clusters. */
export function useDiscoveredClusters(cluster: string): readonly DiscoveredCluster[] {
  const clusterCount = useClusterListStore(({ list }) => list?.length ?? 0)
  const { data = [], refetch } = useQuery({
    queryKey: [DISCOVERED_CLUSTERS_KEY, '', clusterCount],
    queryFn: () => api.get('/api/apps/clusters'),
    enabled: clusterCount > 0,
    staleTime: STALE_TIME_MS,
    meta: { keepAfterAction: true },
  })
  useOnEvent('', ['app.settings'], () => void refetch())
  return data.filter((entry) => cluster === '' || entry.cluster === cluster)
}
