import type {
  PasskeyChallenge,
  PasskeyResponse,
  RecoveryCodesResponse,
  SecondFactorPolicyRequest,
  SecondFactorPolicyView,
  SecondFactorsView,
  TotpSetupResponse,
} from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'
import type { Version, Versioned } from '../../../lib/api/versions.ts'

export const factorsQuery = {
  queryKey: ['second-factors'],
  queryFn: (): Promise<SecondFactorsView> => api.get('/api/auth/factors'),
}

export const factorPolicyQuery = {
  queryKey: ['second-factor-policy'],
  queryFn: (): Promise<Versioned<SecondFactorPolicyView>> => api.getVersioned('/api/auth/factor-policy'),
}

export const beginTotp = (password: string): Promise<TotpSetupResponse> =>
  api.post('/api/auth/factors/totp/setup', { body: { password } })

export const addTotp = (challengeId: string, code: string): Promise<RecoveryCodesResponse> =>
  api.post('/api/auth/factors/totp', { body: { challengeId, code } })

export const removeTotp = (password: string): Promise<void> =>
  api.post('/api/auth/factors/totp/remove', { body: { password } })

export const beginPasskey = (password: string): Promise<PasskeyChallenge> =>
  api.post('/api/auth/factors/passkeys/setup', { body: { password } })

export const addPasskey = (name: string, passkey: PasskeyResponse): Promise<RecoveryCodesResponse> =>
  api.post('/api/auth/factors/passkeys', { body: { name, passkey } })

export const removePasskey = (id: string, password: string): Promise<void> =>
  api.post('/api/auth/factors/passkeys/{id}/remove', { path: { id }, body: { password } })

export const replaceRecoveryCodes = (password: string): Promise<RecoveryCodesResponse> =>
  api.post('/api/auth/factors/recovery-codes', { body: { password } })

export const setFactorPolicy = (policy: SecondFactorPolicyRequest, version: Version): Promise<void> =>
  api.put('/api/auth/factor-policy', { body: policy, version })

export const resetFactors = (user: string, password: string): Promise<void> =>
  api.post('/api/auth/users/{name}/reset-factors', { path: { name: user }, body: { password } })

export const createApprovalChallenge = (approvalId: string, planDigest: string): Promise<PasskeyChallenge> =>
  api.post('/api/approvals/{id}/passkey-challenge', { path: { id: approvalId }, body: { seen: planDigest } })
