import type { NodeView } from '../../../contract/hubs.gen.ts'
import type { MetricsResponse } from '../../../contract/rest.gen.ts'
import { safeRatio } from '../../../lib/format.ts'
import type { ClusterTrend } from '../../clusters/trendStore.ts'

/** Each node's history is one request. */
export const MAX_HISTORY_NODES = 32

export interface NodeHistory {
  readonly node: NodeView
  readonly metrics: MetricsResponse
}

export interface History {
  readonly times: readonly number[]
  readonly stepSeconds: number
  readonly series: MetricsResponse['series']
}

interface Sample {
  readonly node: NodeView
  readonly value: number
}

/** Sums `getValue` over the samples. Null if there are none, so that the chart shows a gap. */
const sum = (samples: readonly Sample[], getValue: (sample: Sample) => number): number | null =>
  samples.length === 0 ? null : samples.reduce((total, sample) => total + getValue(sample), 0)

const sumValues = (samples: readonly Sample[]) => sum(samples, ({ value }) => value)

const combineCpu = (samples: readonly Sample[]) =>
  safeRatio(
    sum(samples, ({ node, value }) => value * (node.maxCpu ?? 1)),
    sum(samples, ({ node }) => node.maxCpu ?? 1),
  )

function combineMemory(samples: readonly Sample[]): number | null {
  const sized = samples.filter(({ node }) => node.maxMemory !== null)
  return safeRatio(
    sumValues(sized),
    sum(sized, ({ node }) => node.maxMemory ?? 0),
  )
}

/** Combines the nodes' histories. Their sample times can differ, so they are aligned to the longest step. */
export function combineHistories(histories: readonly NodeHistory[]): History {
  const stepSeconds = Math.max(1, ...histories.map(({ metrics }) => metrics.stepSeconds))
  const align = (time: number) => time - (time % stepSeconds)
  const indexed = histories.map((history) => ({
    ...history,
    indexByTime: new Map(history.metrics.times.map((time, index) => [align(time), index])),
  }))
  const times = [...new Set(indexed.flatMap(({ indexByTime }) => [...indexByTime.keys()]))].sort(
    (a, b) => a - b,
  )
  const combine = (name: string, reduce: (samples: readonly Sample[]) => number | null) =>
    times.map((time) =>
      reduce(
        indexed.flatMap(({ node, metrics, indexByTime }) => {
          const value = metrics.series[name]?.[indexByTime.get(time) ?? -1]
          return value == null ? [] : [{ node, value }]
        }),
      ),
    )
  return {
    times,
    stepSeconds,
    series: {
      cpu: combine('cpu', combineCpu),
      memory: combine('memory', combineMemory),
      netIn: combine('netIn', sumValues),
      netOut: combine('netOut', sumValues),
    },
  }
}

/** Continues the stored CPU and memory history with the samples received since the page was opened. */
export function appendLiveUsage(
  stored: History,
  live: ClusterTrend | undefined,
  pollSeconds: number,
): History {
  const liveStart = live?.times[0] ?? Number.POSITIVE_INFINITY
  const storedTimes = stored.times.filter((time) => time < liveStart)
  const join = (name: 'cpu' | 'memory') => [
    ...(stored.series[name] ?? []).slice(0, storedTimes.length),
    ...(live?.total[name] ?? []),
  ]
  return {
    times: [...storedTimes, ...(live?.times ?? [])],
    stepSeconds: Math.max(stored.stepSeconds, pollSeconds),
    series: { cpu: join('cpu'), memory: join('memory') },
  }
}
