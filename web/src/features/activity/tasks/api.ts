import type { TaskActor, TaskLog } from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'

/** The server forwards the request to Proxmox. */
const TIMEOUT_MS = 60_000

export const getTaskLog = (cluster: string, upid: string, start: number): Promise<TaskLog> =>
  api.get('/api/clusters/{key}/tasks/{upid}/log', {
    path: { key: cluster, upid },
    query: { start, limit: 500 },
    timeoutMs: TIMEOUT_MS,
  })

export const getTaskActors = (): Promise<readonly TaskActor[]> => api.get('/api/activity/task-actors')
