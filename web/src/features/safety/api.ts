import type {
  ApprovalView,
  BreakGlassView,
  KeywordView,
  KillSwitchView,
  Policy,
  PolicyView,
} from '../../contract/rest.gen.ts'
import { request } from '../../lib/request.ts'

export const getKillSwitch = (): Promise<KillSwitchView> => request('/api/monitor/killswitch')

export const setKillSwitch = (active: boolean): Promise<KillSwitchView> =>
  request('/api/monitor/killswitch', { method: 'PUT', body: { active } })

export const getBreakGlassSessions = (): Promise<readonly BreakGlassView[]> => request('/api/break-glass')

export const createBreakGlassSession = (password: string, reason: string): Promise<BreakGlassView> =>
  request('/api/break-glass', { method: 'POST', body: { password, reason } })

export const deleteBreakGlassSession = (): Promise<unknown> =>
  request('/api/break-glass', { method: 'DELETE' })

/** Leaves out proposed fixes, which the dashboard lists from the health state. */
export async function getApprovals(all = false): Promise<readonly ApprovalView[]> {
  const listed: readonly ApprovalView[] = await request('/api/approvals', { query: { all } })
  return listed.filter(({ id }) => !id.startsWith('fix-'))
}

export const getKeywordStatus = (): Promise<KeywordView> => request('/api/keyword')

/** Sets the approval passphrase. Null removes it. */
export const updateKeyword = (password: string, keyword: string | null): Promise<KeywordView> =>
  request('/api/keyword', { method: 'PUT', body: { password, keyword } })

export const getPolicy = (): Promise<PolicyView> => request('/api/policy')

/** Applies the change to the latest policy, so that edits by other administrators are kept. */
export async function updatePolicy(change: (current: Policy) => Policy): Promise<PolicyView> {
  const current = await getPolicy()
  return request('/api/policy', { method: 'PUT', body: change(current.policy) })
}
