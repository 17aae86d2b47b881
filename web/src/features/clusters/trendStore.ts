import { createStore } from '../../lib/createStore.ts'
import { safeRatio } from '../../lib/format.ts'
import type { Cluster } from './clusterState.ts'

export interface Trend {
  readonly cpu: readonly (number | null)[]
  readonly memory: readonly (number | null)[]
}

export interface TrendTotals extends Trend {
  readonly netIn: readonly (number | null)[]
  readonly netOut: readonly (number | null)[]
}

export interface ClusterTrend {
  readonly observedAt: string
  readonly times: readonly number[]
  readonly total: TrendTotals
  readonly nodes: ReadonlyMap<string, Trend>
}

const MAX_SAMPLES = 360
const MAX_NODE_SAMPLES = 60
const EMPTY_TOTALS: TrendTotals = { cpu: [], memory: [], netIn: [], netOut: [] }

/** Samples received since the page was opened. Older values come from the server's history. */
export const useTrendStore = createStore<{ readonly all: Readonly<Record<string, ClusterTrend>> }>(
  'trends',
  () => ({ all: {} }),
)

const append = <T>(previous: readonly T[], value: T, limit: number): readonly T[] => [
  ...previous.slice(1 - limit),
  value,
]

const appendSample = (previous: Trend, cpu: number | null, memory: number | null, limit: number): Trend => ({
  cpu: append(previous.cpu, cpu, limit),
  memory: append(previous.memory, memory, limit),
})

/** The used fraction of CPU and memory over all online nodes, or null if no node reports it. */
export function clusterUsage(...clusters: readonly Cluster[]): { cpu: number | null; memory: number | null } {
  let cores = 0
  let busyCores = 0
  let totalBytes = 0
  let usedBytes = 0
  for (const node of clusters.flatMap(({ nodes }) => [...nodes.values()])) {
    if (node.status !== 'online' || node.missing) {
      continue
    }
    if (node.cpu !== null && node.maxCpu !== null) {
      cores += node.maxCpu
      busyCores += node.cpu * node.maxCpu
    }
    if (node.memory !== null && node.maxMemory !== null) {
      totalBytes += node.maxMemory
      usedBytes += node.memory
    }
  }
  return { cpu: safeRatio(busyCores, cores), memory: safeRatio(usedBytes, totalBytes) }
}

/** Bytes per second over all running guests, or null if no guest reports a rate. */
function sumTraffic(cluster: Cluster, field: 'netIn' | 'netOut'): number | null {
  let sum: number | null = null
  for (const guest of cluster.guests.values()) {
    const value = guest[field]
    if (value !== null && guest.status === 'running') {
      sum = (sum ?? 0) + value
    }
  }
  return sum
}

export function recordTrendSample(cluster: Cluster): void {
  const { observedAt } = cluster.header
  const previous = useTrendStore.getState().all[cluster.key]
  if (observedAt === null || previous?.observedAt === observedAt) {
    return
  }
  const { cpu, memory } = clusterUsage(cluster)
  const nodes = new Map<string, Trend>()
  for (const node of cluster.nodes.values()) {
    const online = node.status === 'online'
    const used = online ? safeRatio(node.memory, node.maxMemory) : null
    nodes.set(
      node.name,
      appendSample(
        previous?.nodes.get(node.name) ?? EMPTY_TOTALS,
        online ? node.cpu : null,
        used,
        MAX_NODE_SAMPLES,
      ),
    )
  }
  const total = previous?.total ?? EMPTY_TOTALS
  const next: ClusterTrend = {
    observedAt,
    times: append(previous?.times ?? [], Date.parse(observedAt) / 1_000, MAX_SAMPLES),
    total: {
      ...appendSample(total, cpu, memory, MAX_SAMPLES),
      netIn: append(total.netIn, sumTraffic(cluster, 'netIn'), MAX_SAMPLES),
      netOut: append(total.netOut, sumTraffic(cluster, 'netOut'), MAX_SAMPLES),
    },
    nodes,
  }
  useTrendStore.setState(({ all }) => ({ all: { ...all, [cluster.key]: next } }))
}
