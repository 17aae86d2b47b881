import type {
  ApprovalView,
  BreakGlassView,
  KillSwitchView,
  PassphraseView,
  Policy,
  PolicyView,
} from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'

export const getKillSwitch = (): Promise<KillSwitchView> => api.get('/api/monitor/killswitch')

export const setKillSwitch = (active: boolean): Promise<KillSwitchView> =>
  api.put('/api/monitor/killswitch', { body: { active } })

export const getBreakGlassSessions = (): Promise<readonly BreakGlassView[]> => api.get('/api/break-glass')

export const createBreakGlassSession = (password: string, reason: string): Promise<BreakGlassView> =>
  api.post('/api/break-glass', { body: { password, reason } })

export const deleteBreakGlassSession = (): Promise<unknown> => api.delete('/api/break-glass')

/** Leaves out proposed fixes, which the dashboard lists from the health state. */
export async function getApprovals(all = false): Promise<readonly ApprovalView[]> {
  const listed: readonly ApprovalView[] = await api.get('/api/approvals', { query: { all } })
  return listed.filter(({ id }) => !id.startsWith('fix-'))
}

export const getPassphraseStatus = (): Promise<PassphraseView> => api.get('/api/keyword')

/** Sets the approval passphrase. Null removes it. */
export const updatePassphrase = (password: string, passphrase: string | null): Promise<PassphraseView> =>
  api.put('/api/keyword', { body: { password, keyword: passphrase } })

export const getPolicy = (): Promise<PolicyView> => api.get('/api/policy')

/** Applies the change to the latest policy, so that edits by other administrators are kept. */
export async function updatePolicy(change: (current: Policy) => Policy): Promise<PolicyView> {
  const current = await getPolicy()
  return api.put('/api/policy', { body: change(current.policy) })
}
