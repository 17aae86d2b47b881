import { useQuery } from '@tanstack/react-query'
import type { BackupJobList } from '../../../contract/rest.gen.ts'
import { request } from '../../../lib/request.ts'

const REFETCH_INTERVAL_MS = 60_000
const TIMEOUT_MS = 60_000

/** An empty `cluster` means all clusters. */
export const useBackupJobs = (cluster: string) =>
  useQuery({
    queryKey: ['backupJobs', cluster],
    queryFn: () =>
      request<BackupJobList>('/api/backups/jobs', {
        query: { cluster: cluster || null },
        timeoutMs: TIMEOUT_MS,
      }),
    refetchInterval: REFETCH_INTERVAL_MS,
  })
