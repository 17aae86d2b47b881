import { useQueries } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import type { StorageView } from '../../../contract/hubs.gen.ts'
import { afterPageLoad } from '../../../lib/async/afterPageLoad.ts'
import { useHasWholeClusters } from '../../auth/store.ts'
import type { ClusterStatus } from '../../clusters/useClusterStatuses.ts'
import { metricHistoryOptions } from '../../history/useMetricHistory.ts'
import type { Row } from '../rankings.ts'
import { combineHistories, MAX_HISTORY_NODES } from '../trends/clusterHistory.ts'

const REFETCH_INTERVAL_MS = 10 * 60_000

const getOptions = (cluster: string, target: string, enabled: boolean) => ({
  ...metricHistoryOptions(cluster, target, 'day'),
  enabled,
  staleTime: REFETCH_INTERVAL_MS,
  refetchInterval: REFETCH_INTERVAL_MS,
})

/** The last day of the key figures. A trend is empty until every node's history has loaded or failed. */
export function useFigureTrends(clusters: readonly ClusterStatus[], storage: Row<StorageView> | undefined) {
  const hasWholeClusters = useHasWholeClusters()
  // The histories are large, and must not compete with the files and data of the first view.
  const [isPageLoaded, setIsPageLoaded] = useState(false)
  useEffect(() => afterPageLoad(() => setIsPageLoaded(true)), [])
  const allNodes = clusters.flatMap(({ key, state }) =>
    Array.from(state?.nodes.values() ?? [], (node) => ({ key, node })),
  )
  const nodes = hasWholeClusters && allNodes.length <= MAX_HISTORY_NODES ? allNodes : []
  const nodeQueries = useQueries({
    queries: nodes.map(({ key, node }) => getOptions(key, `node/${node.name}`, isPageLoaded)),
  })
  const [storageQuery] = useQueries({
    queries: (hasWholeClusters && storage ? [storage] : []).map(({ cluster, item }) =>
      getOptions(cluster.key, `storage/${item.id}`, isPageLoaded),
    ),
  })
  const isLoaded = nodeQueries.every(({ isPending }) => !isPending)
  const { series } = combineHistories(
    nodes.flatMap(({ node }, index) => {
      const metrics = nodeQueries[index]?.data
      return isLoaded && metrics ? [{ node, metrics }] : []
    }),
  )
  return {
    cpu: series.cpu ?? [],
    memory: series.memory ?? [],
    storage: storageQuery?.data?.series.disk ?? [],
  }
}
