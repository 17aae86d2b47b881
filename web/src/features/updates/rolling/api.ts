import { useQuery } from '@tanstack/react-query'
import { api } from '../../../lib/api/request.ts'

const REFRESH_INTERVAL_MS = 3000

/** A cluster's rolling updates, newest first. */
export const useRollingUpdates = (cluster: string, enabled = true) =>
  useQuery({
    queryKey: ['rollingUpdates', cluster],
    queryFn: () => api.get('/api/rolling-updates', { query: { cluster } }),
    refetchInterval: REFRESH_INTERVAL_MS,
    enabled,
  })
