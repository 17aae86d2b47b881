import type { BackupList, GuestConfig, SnapshotView, TaskLog, VolumePage } from '../../contract/rest.gen.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { request } from '../../lib/request.ts'

const PATIENCE = 60_000

const guest = (cluster: string, vmid: number, what: string) =>
  buildPath('api', 'clusters', cluster, 'guests', vmid, what)

export const getGuestConfig = (cluster: string, vmid: number): Promise<GuestConfig> =>
  request(guest(cluster, vmid, 'config'), { timeoutMs: PATIENCE })

export const getGuestSnapshots = (cluster: string, vmid: number): Promise<readonly SnapshotView[]> =>
  request(guest(cluster, vmid, 'snapshots'), { timeoutMs: PATIENCE })

export const getGuestBackups = (cluster: string, vmid: number): Promise<BackupList> =>
  request(guest(cluster, vmid, 'backups'), { timeoutMs: PATIENCE })

export const getStorageContent = (cluster: string, storage: string, node: string | null): Promise<VolumePage> =>
  request(buildPath('api', 'clusters', cluster, 'storages', storage, 'content'), {
    query: { node },
    timeoutMs: PATIENCE,
  })

export const getTaskLog = (cluster: string, upid: string, start: number): Promise<TaskLog> =>
  request(buildPath('api', 'clusters', cluster, 'tasks', upid, 'log'), {
    query: { start, limit: 500 },
    timeoutMs: PATIENCE,
  })
