import { type MetricHistory, metricsKey, useMetricsStore } from './metricsStore.ts'

export const useCachedMetricHistory = (cluster: string, target: string, range: string): MetricHistory | null =>
  useMetricsStore((state) => state.histories[metricsKey(cluster, target, range)] ?? null)
