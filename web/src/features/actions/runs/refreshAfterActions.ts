import type { EventView } from '../../../contract/hubs.gen.ts'
import { queryClient } from '../../../lib/api/queryClient.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { useEventStore } from '../../events/store.ts'
import { useToolRunStore } from '../store.ts'

/**
 * Invalidates the queries of a cluster and of "All clusters"; without a cluster key, those of every cluster.
 * A query opts out with `meta: { keepAfterAction: true }`.
 */
export function invalidateCluster(cluster: unknown): void {
  const keys = typeof cluster === 'string' ? [cluster] : Object.keys(useClusterStore.getState().clusters)
  const scopes = new Set<unknown>(['', ...keys])
  void queryClient.invalidateQueries({
    predicate: ({ queryKey, meta }) => scopes.has(queryKey[1]) && !meta?.keepAfterAction,
  })
}

/** A run of this browser refreshes the queries itself, because a user with a scope does not receive its event. */
const needsRefresh = ({ type, correlation }: EventView) =>
  type === 'safety.kill-switch' ||
  (type === 'run.ended' &&
    ![...useToolRunStore.getState().runs.values()].some(({ auditId }) => auditId === correlation))

/** Refreshes the open views after any action, such as one of the assistant, a schedule or another user. */
export function refreshAfterActions(signal: AbortSignal): void {
  const unsubscribe = useEventStore.subscribe(({ latestEvents }, previous) => {
    const events = latestEvents === previous.latestEvents ? [] : latestEvents.filter(needsRefresh)
    const clusters = events.map(({ data }) => (data as { readonly cluster?: unknown } | null)?.cluster)
    for (const cluster of new Set(clusters)) {
      invalidateCluster(cluster)
    }
  })
  signal.addEventListener('abort', unsubscribe)
}
