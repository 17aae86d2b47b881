import type { AppDiscoveryRequest, AppDiscoveryStatus, AppItem, AppList } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import type { Version } from '../../lib/api/versions.ts'
import { callReadOnlyTool } from '../actions/readApi.ts'

/** The server gives a guest 75 s. */
const REFRESH_TIMEOUT_MS = 90_000

export const APPS_KEY = 'apps'

/** An empty `cluster` means all clusters, and a null `vmid` all guests. */
export const getApps = (cluster: string, vmid: number | null): Promise<AppList> =>
  api.get('/api/apps', { query: { cluster: cluster || null, vmid } })

export const refreshApps = (cluster: string, vmid: number): Promise<AppList> =>
  api.post('/api/apps/refresh', { body: { cluster, vmid }, timeoutMs: REFRESH_TIMEOUT_MS })

export const appSettingsQuery = {
  queryKey: ['app-settings', ''],
  queryFn: (): Promise<AppDiscoveryStatus> => api.get('/api/apps/settings'),
}

export const saveAppSettings = (body: AppDiscoveryRequest, version: Version): Promise<AppDiscoveryStatus> =>
  api.put('/api/apps/settings', { body, version })

/** The result of `get_app_logs`. */
interface AppLog {
  readonly lines: readonly string[]
  readonly notShown: number
}

export const getAppLog = ({ id, cluster, vmid }: AppItem, lines: number): Promise<AppLog> =>
  callReadOnlyTool('get_app_logs', { app: id, guest: vmid, lines, cluster })
