import { createStore } from '../../lib/createStore.ts'
import { safeRatio } from '../../lib/format.ts'
import type { Cluster } from './clusterState.ts'

type Values = readonly (number | null)[]

export interface ClusterTrend {
  readonly observedAt: string
  readonly times: readonly number[]
  readonly total: Readonly<Record<'cpu' | 'memory' | 'netIn' | 'netOut', Values>>
}

const MAX_SAMPLES = 360

/** Samples received since the page was opened. Older values come from the server's history. */
export const useTrendStore = createStore<{ readonly all: Readonly<Record<string, ClusterTrend>> }>(
  'trends',
  () => ({ all: {} }),
)

const append = <T>(previous: readonly T[] | undefined, value: T): readonly T[] => [
  ...(previous ?? []).slice(1 - MAX_SAMPLES),
  value,
]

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
  const next: ClusterTrend = {
    observedAt,
    times: append(previous?.times, Date.parse(observedAt) / 1_000),
    total: {
      cpu: append(previous?.total.cpu, cpu),
      memory: append(previous?.total.memory, memory),
      netIn: append(previous?.total.netIn, sumTraffic(cluster, 'netIn')),
      netOut: append(previous?.total.netOut, sumTraffic(cluster, 'netOut')),
    },
  }
  useTrendStore.setState(({ all }) => ({ all: { ...all, [cluster.key]: next } }))
}
