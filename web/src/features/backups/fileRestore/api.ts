import type { BackupDirectory } from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'

/** Proxmox may have to boot a temporary VM to read a disk image. */
const LIST_TIMEOUT_MS = 60_000

export interface BackupLocation {
  readonly cluster: string
  readonly volume: string
  /** An entry's path, or null for the top level. */
  readonly path: string | null
}

/** Proxmox Backup Server names a backup by guest type, ID and time. Other storages use a file name. */
export const isPbsBackup = (volume: string): boolean => /^[^:]+:backup\/(vm|ct)\/\d+\//.test(volume)

export const listBackupFiles = ({ cluster, volume, path }: BackupLocation): Promise<BackupDirectory> =>
  api.get('/api/clusters/{key}/backup-files', {
    path: { key: cluster },
    query: { volume, path },
    timeoutMs: LIST_TIMEOUT_MS,
  })

export async function downloadBackupFile(
  { cluster, volume, path }: BackupLocation,
  signal: AbortSignal,
): Promise<Blob> {
  const response = await api.send('get', '/api/clusters/{key}/backup-files/content', {
    path: { key: cluster },
    query: { volume, path },
    signal,
  })
  try {
    return await response.blob()
  } catch (cause) {
    throw new Error(
      'The download stopped before it was complete. The connection was lost, the backup is damaged, or the download is larger than 8 GiB.',
      { cause },
    )
  }
}
