import type {
  PbsProbeResponse,
  PbsServerList,
  PbsServerRequest,
  PbsServerSettings,
  PbsServerView,
  PbsSnapshotPage,
} from '../../../contract/rest.gen.ts'
import { request, requestVoid } from '../../../lib/request.ts'
import { buildPath } from '../../../lib/urlPath.ts'

/** The prefix of all query keys. Backup servers belong to no cluster, so every finished action refreshes them. */
export const PBS_QUERY_KEY = ['pbs', ''] as const

/** These requests wait for the backup server. */
const timeoutMs = 45_000

export const getServers = (): Promise<PbsServerList> => request('/api/pbs', { timeoutMs })

export const refreshServer = (key: string): Promise<PbsServerView> =>
  request(buildPath('api', 'pbs', key, 'refresh'), { method: 'POST', timeoutMs })

export const getSnapshots = (
  key: string,
  query: { datastore: string; ns: string; search: string; failed: boolean },
): Promise<PbsSnapshotPage> => request(buildPath('api', 'pbs', key, 'snapshots'), { query })

export const probeServer = (address: string): Promise<PbsProbeResponse> =>
  request('/api/pbs/probe', { method: 'POST', body: { address }, timeoutMs })

export const getServerSettings = (key: string): Promise<PbsServerSettings> =>
  request(buildPath('api', 'pbs', key, 'settings'))

/** Adds a server if `key` is undefined. */
export const saveServer = (key: string | undefined, body: PbsServerRequest): Promise<PbsServerView> =>
  key === undefined
    ? request('/api/pbs', { method: 'POST', body, timeoutMs })
    : request(buildPath('api', 'pbs', key), { method: 'PUT', body, timeoutMs })

export const removeServer = (key: string): Promise<void> =>
  requestVoid(buildPath('api', 'pbs', key), { method: 'DELETE' })
