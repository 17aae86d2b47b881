import { queryClient } from '../../../lib/api/queryClient.ts'
import { useClusterStore } from '../../clusters/store.ts'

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
