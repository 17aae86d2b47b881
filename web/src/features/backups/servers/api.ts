import type {
  PbsProbeResponse,
  PbsServerList,
  PbsServerRequest,
  PbsServerSettings,
  PbsServerView,
  PbsSnapshotPage,
} from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'

/** The prefix of all query keys. Backup servers belong to no cluster, so every finished action refreshes them. */
export const PBS_QUERY_KEY = ['pbs', ''] as const

/** These requests wait for the backup server. */
const timeoutMs = 45_000

export const getServers = (): Promise<PbsServerList> => api.get('/api/pbs', { timeoutMs })

export const refreshServer = (key: string): Promise<PbsServerView> =>
  api.post('/api/pbs/{key}/refresh', { path: { key }, timeoutMs })

export const getSnapshots = (
  key: string,
  query: { datastore: string; ns: string; search: string; failed: boolean },
): Promise<PbsSnapshotPage> => api.get('/api/pbs/{key}/snapshots', { path: { key }, query })

export const probeServer = (address: string): Promise<PbsProbeResponse> =>
  api.post('/api/pbs/probe', { body: { address }, timeoutMs })

export const getServerSettings = (key: string): Promise<PbsServerSettings> =>
  api.get('/api/pbs/{key}/settings', { path: { key } })

/** Adds a server if `key` is undefined. */
export const saveServer = (key: string | undefined, body: PbsServerRequest): Promise<PbsServerView> =>
  key === undefined
    ? api.post('/api/pbs', { body, timeoutMs })
    : api.put('/api/pbs/{key}', { path: { key }, body, timeoutMs })

export const removeServer = (key: string): Promise<void> => api.delete('/api/pbs/{key}', { path: { key } })
