import type { BackupCoverage, BackupList } from '../../contract/rest.gen.ts'
import { request } from '../../lib/request.ts'
import { buildPath } from '../../lib/urlPath.ts'

/** The server may have to list every backup storage first. */
const TIMEOUT_MS = 60_000

/** An empty `cluster` means all clusters. */
export const getBackupCoverage = (cluster: string): Promise<BackupCoverage> =>
  request('/api/backups/coverage', { query: { cluster: cluster || null }, timeoutMs: TIMEOUT_MS })

export const getGuestBackups = (cluster: string, vmid: number): Promise<BackupList> =>
  request(buildPath('api', 'clusters', cluster, 'guests', vmid, 'backups'), { timeoutMs: TIMEOUT_MS })
