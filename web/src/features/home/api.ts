import type {
  EntityPage,
  HomeSettings,
  HomeSetupView,
  HomeView,
  IntegrationTestResult,
  PresenceRow,
} from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import type { Version, Versioned } from '../../lib/api/versions.ts'

/** Testing the connection can take a while. */
const CONNECT_TIMEOUT_MS = 45_000

export const getHome = (): Promise<HomeView> => api.get('/api/home')

/** Arrivals and departures of the last week. */
export const getPresenceHistory = (): Promise<readonly PresenceRow[]> => api.get('/api/home/presence')

/** The result has the version of the settings. The connection has its own. */
export const homeSettingsQuery = {
  queryKey: ['homeSettings'],
  queryFn: (): Promise<Versioned<HomeSetupView>> => api.getVersioned('/api/home/settings'),
}

/** Searches by id or name. */
export const searchEntities = (text: string): Promise<EntityPage> =>
  api.get('/api/home/entities', { query: { text: text || null } })

/** A null token keeps the saved one. */
export const connectHome = (
  address: string,
  token: string | null,
  version: Version,
): Promise<HomeSetupView> =>
  api.put('/api/home/connection', { body: { address, token }, version, timeoutMs: CONNECT_TIMEOUT_MS })

export const testHome = (): Promise<IntegrationTestResult> =>
  api.post('/api/home/connection/test', { timeoutMs: CONNECT_TIMEOUT_MS })

export const disconnectHome = (version: Version): Promise<HomeSetupView> =>
  api.delete('/api/home/connection', { version })

export const updateHomeSettings = (
  settings: HomeSettings,
  version: Version,
): Promise<Versioned<HomeSetupView>> => api.putVersioned('/api/home/settings', { body: settings, version })
