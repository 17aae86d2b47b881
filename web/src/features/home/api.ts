import type {
  EntityPage,
  HomeSettings,
  HomeSetupView,
  HomeView,
  IntegrationTestResult,
  PresenceRow,
} from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'

/** Testing the connection can take a while. */
const CONNECT_TIMEOUT_MS = 45_000

export const getHome = (): Promise<HomeView> => api.get('/api/home')

/** Arrivals and departures of the last week. */
export const getPresenceHistory = (): Promise<readonly PresenceRow[]> => api.get('/api/home/presence')

export const getHomeSettings = (): Promise<HomeSetupView> => api.get('/api/home/settings')

/** Searches by id or name. */
export const searchEntities = (text: string): Promise<EntityPage> =>
  api.get('/api/home/entities', { query: { text: text || null } })

export const connectHome = (address: string, token: string): Promise<HomeSetupView> =>
  api.put('/api/home/connection', { body: { address, token }, timeoutMs: CONNECT_TIMEOUT_MS })

export const testHome = (): Promise<IntegrationTestResult> =>
  api.post('/api/home/connection/test', { timeoutMs: CONNECT_TIMEOUT_MS })

export const disconnectHome = (): Promise<HomeSetupView> => api.delete('/api/home/connection')

export const updateHomeSettings = (settings: HomeSettings): Promise<HomeSetupView> =>
  api.put('/api/home/settings', { body: settings })
