import { useEffect } from 'react'
import { loadMetrics } from '../../history/loadMetrics.ts'
import { cpuChart, diskChart, diskIoChart, memoryChart, networkChart } from '../../history/chartDefinitions.ts'
import { MetricCharts } from '../../history/MetricHistorySection.tsx'
import { useClusterStore } from '../../clusters/store.ts'
import type { Cluster } from '../../clusters/clusterState.ts'
import { type TimeRange, TIME_RANGES } from '../../history/timeRangeStore.ts'
import { useCachedMetricHistory } from '../../history/useCachedMetricHistory.ts'
import '../../history/metric-history.css'

const CHARTS = {
  cpu: [cpuChart],
  memory: [memoryChart(null)],
  disk: [diskChart('Disk', null)],
  net_in: [networkChart],
  net_out: [networkChart],
  disk_read: [diskIoChart],
  disk_write: [diskIoChart],
} as const

const isMetric = (metric: unknown): metric is keyof typeof CHARTS =>
  typeof metric === 'string' && metric in CHARTS

/** Where the record of what a call named is kept; null when there is none of this name. */
function placeOf(cluster: Cluster, named: string): string | null {
  const target = named.replace(/^(?:guest|node|storage)\//, '')
  const guest = [...cluster.guests.values()].find(
    ({ vmid, name }) => name === target || String(vmid) === target,
  )
  if (guest) {
    return `guest/${guest.vmid}`
  }
  if (cluster.nodes.has(target)) {
    return `node/${target}`
  }
  const storage = [...cluster.storages.values()].find(({ id, name }) => id === target || name === target)
  return storage ? `storage/${storage.id}` : null
}

/** The numbers that a call looked at, drawn. */
export default function ToolChart({ args }: { args: unknown }) {
  const { target, metric, range = 'hour', cluster } = args as Record<string, unknown>
  const clusters = useClusterStore(({ clusters: all }) => all)
  const among = Object.values(clusters).filter(({ key }) => cluster === undefined || key === cluster)
  const found = among
    .map((each) => ({ key: each.key, place: placeOf(each, String(target)) }))
    .find(({ place }) => place !== null)
  if (!found?.place || !isMetric(metric) || !TIME_RANGES.includes(range as TimeRange)) {
    return null
  }
  return <Drawn cluster={found.key} place={found.place} metric={metric} range={range as TimeRange} />
}

interface DrawnProps {
  readonly cluster: string
  readonly place: string
  readonly metric: keyof typeof CHARTS
  readonly range: TimeRange
}

function Drawn({ cluster, place, metric, range }: DrawnProps) {
  useEffect(() => void loadMetrics(cluster, place, range), [cluster, place, range])
  const metrics = useCachedMetricHistory(cluster, place, range)?.metrics
  return metrics ? <MetricCharts metrics={metrics} charts={CHARTS[metric]} /> : null
}
