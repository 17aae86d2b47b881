import { type QueryKey, type UseQueryResult, useQuery } from '@tanstack/react-query'
import { useOnEvent } from './useOnEvent.ts'

interface Options<T> {
  readonly queryKey: QueryKey
  readonly queryFn: () => Promise<T>
  /** The cluster whose events refresh the query. Empty for all clusters. */
  readonly cluster: string
  /** Prefixes of event types, such as `incident.`. */
  readonly refreshOn: readonly string[]
}

/** A query that is fetched again after matching events. */
export function useLiveQuery<T>({ queryKey, queryFn, cluster, refreshOn }: Options<T>): UseQueryResult<T> {
  // Events are missed while the query is not mounted, so cached data is always stale.
  const query = useQuery({ queryKey, queryFn, staleTime: 0 })
  const { isPending, refetch } = query
  useOnEvent(cluster, refreshOn, async () => {
    if (isPending) {
      // This only joins the first request, whose response can be older than the event.
      await refetch()
    }
    await refetch()
  })
  return query
}
