import type { BreakGlassView, KillSwitchView } from '../../contract/rest.gen.ts'
import { request } from '../../lib/request.ts'

export const getKillSwitch = (): Promise<KillSwitchView> => request('/api/monitor/killswitch')

export const setKillSwitch = (active: boolean): Promise<KillSwitchView> =>
  request('/api/monitor/killswitch', { method: 'PUT', body: { active } })

export const getBreakGlassSessions = (): Promise<readonly BreakGlassView[]> => request('/api/break-glass')

export const createBreakGlassSession = (password: string, reason: string): Promise<BreakGlassView> =>
  request('/api/break-glass', { method: 'POST', body: { password, reason } })

export const deleteBreakGlassSession = (): Promise<unknown> =>
  request('/api/break-glass', { method: 'DELETE' })
