import { queryOptions, useQuery } from '@tanstack/react-query'
import { api } from '../../../lib/api/request.ts'

const ACTIVE_INTERVAL_MS = 3000
const PENDING_INTERVAL_MS = 15_000

export const guestUpdatesQuery = (cluster: string) =>
  queryOptions({
    queryKey: ['guestUpdates', cluster],
    queryFn: () => api.get('/api/guest-updates', { query: { cluster } }),
    refetchInterval: ACTIVE_INTERVAL_MS,
  })

export const useGuestUpdates = (cluster: string) => useQuery(guestUpdatesQuery(cluster))

/** The results of recent checks. Reading them runs no command in a guest. */
export const pendingGuestUpdatesQuery = (key: string, isChecking: boolean) =>
  queryOptions({
    queryKey: ['pendingGuestUpdates', key],
    queryFn: () => api.get('/api/clusters/{key}/pending-guest-updates', { path: { key } }),
    refetchInterval: isChecking ? ACTIVE_INTERVAL_MS : PENDING_INTERVAL_MS,
  })
