import { useEffect } from 'react'
import { useCluster } from '../clusters/store.ts'
import type { MetricHistory } from './metricsStore.ts'
import { useCachedMetricHistory } from './useCachedMetricHistory.ts'
import { loadMetrics } from './loadMetrics.ts'

/** The stored curve of a target, read anew once a minute while the cluster is being observed. */
export function useMetricHistory(cluster: string, target: string, range: string): MetricHistory | null {
  const minute = useCluster(({ header }) => header.observedAt?.slice(0, 16) ?? '')
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new minute is a reason to read again
  useEffect(() => void loadMetrics(cluster, target, range), [cluster, target, range, minute])
  return useCachedMetricHistory(cluster, target, range)
}
