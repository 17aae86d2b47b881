import type {
  ApprovalView,
  BreakGlassView,
  KillSwitchView,
  PassphraseView,
  Policy,
  PolicyView,
} from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import type { Version, Versioned } from '../../lib/api/versions.ts'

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

export const policyQuery = {
  queryKey: ['policy'],
  queryFn: (): Promise<Versioned<PolicyView>> => api.getVersioned('/api/policy'),
}

export const savePolicy = (policy: Policy, version: Version): Promise<Versioned<PolicyView>> =>
  api.putVersioned('/api/policy', { body: policy, version })

/** Adds or removes a rule in the latest policy, because the server merges a list of rules only as a whole. */
export async function updatePolicy(change: (current: Policy) => Policy): Promise<void> {
  const { policy, version } = await policyQuery.queryFn()
  await savePolicy(change(policy), version)
}
