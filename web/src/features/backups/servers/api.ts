import type {
  PbsProbeResponse,
  PbsServerList,
  PbsServerRequest,
  PbsServerSettings,
  PbsServerView,
  PbsSnapshotPage,
} from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'
import type { Version, Versioned } from '../../../lib/api/versions.ts'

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

/** For administrators only. */
export const serverSettingsQuery = (key: string) => ({
  queryKey: [...PBS_QUERY_KEY, key, 'settings'],
  queryFn: (): Promise<Versioned<PbsServerSettings>> =>
    api.getVersioned('/api/pbs/{key}/settings', { path: { key } }),
})

/** Adds a server if `key` is undefined. */
export const saveServer = (
  key: string | undefined,
  body: PbsServerRequest,
  version: Version,
): Promise<PbsServerView> =>
  key === undefined
    ? api.post('/api/pbs', { body, timeoutMs })
    : api.put('/api/pbs/{key}', { path: { key }, body, version, timeoutMs })

export const removeServer = (key: string, version: Version): Promise<void> =>
  api.delete('/api/pbs/{key}', { path: { key }, version })
