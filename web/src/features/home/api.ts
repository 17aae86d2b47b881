import type { EntityPage, HomeSettings, HomeSetupView, HomeView, PresenceRow } from '../../contract/rest.gen.ts'
import { request } from '../../lib/request.ts'

/** Another server may think for a while before it refuses. */
const PATIENCE = 45_000

export const getHome = (): Promise<HomeView> => request('/api/home')

/** Who came and went in the last week. */
export const getPresenceHistory = (): Promise<readonly PresenceRow[]> => request('/api/home/presence')

export const getHomeSettings = (): Promise<HomeSetupView> => request('/api/home/settings')

/** Entities to choose from, by a part of their id or name. */
export const searchEntities = (text: string): Promise<EntityPage> =>
  request('/api/home/entities', { query: { text: text || null } })

export const connectHome = (address: string, token: string): Promise<HomeSetupView> =>
  request('/api/home/connection', { method: 'PUT', body: { address, token }, timeoutMs: PATIENCE })

export const disconnectHome = (): Promise<HomeSetupView> =>
  request('/api/home/connection', { method: 'DELETE' })

export const updateHomeSettings = (settings: HomeSettings): Promise<HomeSetupView> =>
  request('/api/home/settings', { method: 'PUT', body: settings })
