import type { BackupCoverage, BackupList } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'

/** The server may have to list every backup storage first. */
const TIMEOUT_MS = 60_000

/** An empty `cluster` means all clusters. */
export const getBackupCoverage = (cluster: string): Promise<BackupCoverage> =>
  api.get('/api/backups/coverage', { query: { cluster: cluster || null }, timeoutMs: TIMEOUT_MS })

export const getGuestBackups = (cluster: string, vmid: number): Promise<BackupList> =>
  api.get('/api/clusters/{key}/guests/{vmid}/backups', {
    path: { key: cluster, vmid },
    timeoutMs: TIMEOUT_MS,
  })
