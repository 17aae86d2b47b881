import type { Cluster } from '../../clusters/clusterState.ts'
import { useClusterStore } from '../../clusters/store.ts'
import {
  cpuChart,
  diskChart,
  diskIoChart,
  memoryChart,
  networkChart,
} from '../../history/chartDefinitions.ts'
import { MetricCharts } from '../../history/MetricHistorySection.tsx'
import { TIME_RANGES, type TimeRange } from '../../history/timeRangeStore.ts'
import { useMetricHistory } from '../../history/useMetricHistory.ts'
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

/** Resolves a name or id to a target of the metrics API, or null if the cluster has no such resource. */
function findMetricTarget(cluster: Cluster, nameOrId: string): string | null {
  const target = nameOrId.replace(/^(?:guest|node|storage)\//, '')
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

/** Charts the metric that a `get_metrics_history` call read. */
export default function ToolChart({ args }: { readonly args: unknown }) {
  const { target, metric, range = 'hour', cluster } = args as Record<string, unknown>
  const clusters = useClusterStore((state) => state.clusters)
  const match = Object.values(clusters)
    .filter(({ key }) => cluster === undefined || key === cluster)
    .map((candidate) => ({ cluster: candidate.key, target: findMetricTarget(candidate, String(target)) }))
    .find((candidate) => candidate.target !== null)
  if (!match?.target || !isMetric(metric) || !TIME_RANGES.includes(range as TimeRange)) {
    return null
  }
  return <Chart cluster={match.cluster} target={match.target} metric={metric} range={range as TimeRange} />
}

interface ChartProps {
  readonly cluster: string
  readonly target: string
  readonly metric: keyof typeof CHARTS
  readonly range: TimeRange
}

function Chart({ cluster, target, metric, range }: ChartProps) {
  const { data } = useMetricHistory(cluster, target, range)
  return data ? <MetricCharts metrics={data} charts={CHARTS[metric]} /> : null
}
