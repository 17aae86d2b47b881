import { QueryClient } from '@tanstack/react-query'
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
