import { useQuery } from '@tanstack/react-query'
import { api } from '../../../lib/api/request.ts'

const REFETCH_INTERVAL_MS = 60_000
const TIMEOUT_MS = 60_000

/** An empty `cluster` means all clusters. */
export const useBackupJobs = (cluster: string) =>
  useQuery({
    queryKey: ['backupJobs', cluster],
    queryFn: () =>
      api.get('/api/backups/jobs', { query: { cluster: cluster || null }, timeoutMs: TIMEOUT_MS }),
    refetchInterval: REFETCH_INTERVAL_MS,
  })
