import { useQuery } from '@tanstack/react-query'
import { api } from '../../../lib/api/request.ts'

const REFRESH_MS = 10_000

/** The guests that users deleted, newest first. `cluster` is empty for all clusters. */
export const useDeletedGuests = (cluster: string, polls = true) =>
  useQuery({
    queryKey: ['deletedGuests', cluster],
    queryFn: () => api.get('/api/backups/deleted-guests', { query: { cluster: cluster || null } }),
    refetchInterval: polls && REFRESH_MS,
  })
