import { queryOptions, useQuery } from '@tanstack/react-query'
import { getMetrics } from './api.ts'

const STALE_TIME_MS = 20_000
const REFETCH_INTERVAL_MS = 60_000

/** `target` is `node/NAME`, `guest/VMID` or `storage/ID`. */
export const metricHistoryOptions = (cluster: string, target: string, range: string) =>
  queryOptions({
    queryKey: ['metrics', cluster, target, range],
    queryFn: () => getMetrics(cluster, target, range),
    staleTime: STALE_TIME_MS,
    refetchInterval: REFETCH_INTERVAL_MS,
    meta: { keepAfterAction: true },
  })

export const useMetricHistory = (cluster: string, target: string, range: string) =>
  useQuery(metricHistoryOptions(cluster, target, range))
