import type {
  EntityPage,
  HomeSettings,
  HomeSetupView,
  HomeView,
  PresenceRow,
} from '../../contract/rest.gen.ts'
import { request } from '../../lib/request.ts'

/** Testing the connection can take a while. */
const CONNECT_TIMEOUT_MS = 45_000

export const getHome = (): Promise<HomeView> => request('/api/home')

/** Arrivals and departures of the last week. */
export const getPresenceHistory = (): Promise<readonly PresenceRow[]> => request('/api/home/presence')

export const getHomeSettings = (): Promise<HomeSetupView> => request('/api/home/settings')

/** Searches by id or name. */
export const searchEntities = (text: string): Promise<EntityPage> =>
  request('/api/home/entities', { query: { text: text || null } })

export const connectHome = (address: string, token: string): Promise<HomeSetupView> =>
  request('/api/home/connection', { method: 'PUT', body: { address, token }, timeoutMs: CONNECT_TIMEOUT_MS })

export const disconnectHome = (): Promise<HomeSetupView> =>
  request('/api/home/connection', { method: 'DELETE' })

export const updateHomeSettings = (settings: HomeSettings): Promise<HomeSetupView> =>
  request('/api/home/settings', { method: 'PUT', body: settings })
