import { getMetrics } from '../activity/events/api.ts'
import { getSessionEpoch } from '../../lib/sessionEpoch.ts'
import { metricsKey, updateMetricHistory, useMetricsStore } from './metricsStore.ts'

const FRESH = 20_000

/** Target is `node/NAME`, `guest/VMID` or `storage/ID`; `again` asks even if it did just now. A failed reload keeps the curve that is there. */
export async function loadMetrics(
  cluster: string,
  target: string,
  range: string,
  again = false,
): Promise<void> {
  const key = metricsKey(cluster, target, range)
  const askedAt = Date.now()
  const known = useMetricsStore.getState().histories[key]
  if (!again && known && askedAt - known.requestedAt < FRESH) {
    return
  }
  const asker = getSessionEpoch()
  const isStale = () => getSessionEpoch() !== asker || (useMetricsStore.getState().histories[key]?.requestedAt ?? 0) > askedAt
  updateMetricHistory(key, (old) => ({ metrics: old?.metrics ?? null, error: null, requestedAt: askedAt }))
  try {
    const loaded = await getMetrics(cluster, target, range)
    if (isStale()) {
      return
    }
    updateMetricHistory(key, () => ({ metrics: loaded, error: null, requestedAt: askedAt }))
  } catch (problem) {
    if (isStale()) {
      return
    }
    const words = problem instanceof Error ? problem.message : 'The history could not be read'
    updateMetricHistory(key, (old) => ({ metrics: old?.metrics ?? null, error: words, requestedAt: askedAt }))
  }
}
