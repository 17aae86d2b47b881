import type { TaskLog } from '../../../contract/rest.gen.ts'
import { request } from '../../../lib/request.ts'
import { buildPath } from '../../../lib/urlPath.ts'

/** The server forwards the request to Proxmox. */
const TIMEOUT_MS = 60_000

export const getTaskLog = (cluster: string, upid: string, start: number): Promise<TaskLog> =>
  request(buildPath('api', 'clusters', cluster, 'tasks', upid, 'log'), {
    query: { start, limit: 500 },
    timeoutMs: TIMEOUT_MS,
  })
