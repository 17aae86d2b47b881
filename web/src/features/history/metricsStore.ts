import { create } from 'zustand'
import type { MetricsResponse } from '../../contract/rest.gen.ts'

export interface MetricHistory {
  readonly metrics: MetricsResponse | null
  readonly error: string | null
  readonly requestedAt: number
}

export const useMetricsStore = create<{ readonly histories: Readonly<Record<string, MetricHistory>> }>(() => ({ histories: {} }))

export const metricsKey = (cluster: string, target: string, range: string): string =>
  `${cluster} ${target} ${range}`

const KEPT = 50

/** The one that was asked for longest ago makes room. */
export const updateMetricHistory = (key: string, change: (old: MetricHistory | undefined) => MetricHistory): void =>
  useMetricsStore.setState(({ histories: all }) => {
    const kept = Object.entries({ ...all, [key]: change(all[key]) })
    if (kept.length <= KEPT) {
      return { histories: Object.fromEntries(kept) }
    }
    const oldest = Math.min(...kept.filter(([k]) => k !== key).map(([, history]) => history.requestedAt))
    return { histories: Object.fromEntries(kept.filter(([k, history]) => k === key || history.requestedAt > oldest)) }
  })
