import { QueryClient, type QueryKey } from '@tanstack/react-query'
import { ApiError } from './http.ts'

const STALE_TIME_MS = 10_000

/** Retries a network or server error once. A 4xx response would only repeat. */
function shouldRetry(failureCount: number, error: unknown): boolean {
  return failureCount < 1 && error instanceof ApiError && (error.status === 0 || error.status >= 500)
}

/** Query keys are `[name, cluster, …]`, so a prefix invalidates one kind of data in one or all clusters. */
export function createQueryClient({ retry = true } = {}): QueryClient {
  return new QueryClient({
    defaultOptions: {
      // The server is usually on the local network, which works while the browser reports "offline".
      queries: { staleTime: STALE_TIME_MS, networkMode: 'always', retry: retry && shouldRetry },
      // Mutation variables can hold passwords, so unobserved mutations leave the cache at once.
      mutations: { networkMode: 'always', retry: false, gcTime: 0 },
    },
  })
}

export const queryClient = createQueryClient()

/** Loads a query again, however fresh it is, and returns its data. The components that show it are updated. */
export const refetchQuery = <T>(query: {
  readonly queryKey: QueryKey
  readonly queryFn: () => Promise<T>
}): Promise<T> => queryClient.fetchQuery({ ...query, staleTime: 0 })

/** Puts the response of a save into its query, and returns it. */
export function setQueryData<T>(
  query: { readonly queryKey: QueryKey; readonly queryFn: () => Promise<T> },
  data: T,
): T {
  queryClient.setQueryData(query.queryKey, data)
  return data
}
