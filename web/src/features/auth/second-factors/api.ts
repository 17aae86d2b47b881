import type {
  PasskeyChallenge,
  PasskeyResponse,
  RecoveryCodesResponse,
  SecondFactorPolicyRequest,
  SecondFactorPolicyView,
  SecondFactorsView,
  TotpSetupResponse,
} from '../../../contract/rest.gen.ts'
import { request, requestVoid } from '../../../lib/request.ts'
import { buildPath } from '../../../lib/urlPath.ts'

export const factorsQuery = {
  queryKey: ['second-factors'],
  queryFn: (): Promise<SecondFactorsView> => request('/api/auth/factors'),
}

export const factorPolicyQuery = {
  queryKey: ['second-factor-policy'],
  queryFn: (): Promise<SecondFactorPolicyView> => request('/api/auth/factor-policy'),
}

export const beginTotp = (password: string): Promise<TotpSetupResponse> =>
  request('/api/auth/factors/totp/setup', { method: 'POST', body: { password } })

export const addTotp = (challengeId: string, code: string): Promise<RecoveryCodesResponse> =>
  request('/api/auth/factors/totp', { method: 'POST', body: { challengeId, code } })

export const removeTotp = (password: string): Promise<void> =>
  requestVoid('/api/auth/factors/totp/remove', { method: 'POST', body: { password } })

export const beginPasskey = (password: string): Promise<PasskeyChallenge> =>
  request('/api/auth/factors/passkeys/setup', { method: 'POST', body: { password } })

export const addPasskey = (name: string, passkey: PasskeyResponse): Promise<RecoveryCodesResponse> =>
  request('/api/auth/factors/passkeys', { method: 'POST', body: { name, passkey } })

export const removePasskey = (id: string, password: string): Promise<void> =>
  requestVoid(buildPath('api', 'auth', 'factors', 'passkeys', id, 'remove'), {
    method: 'POST',
    body: { password },
  })

export const replaceRecoveryCodes = (password: string): Promise<RecoveryCodesResponse> =>
  request('/api/auth/factors/recovery-codes', { method: 'POST', body: { password } })

export const setFactorPolicy = (policy: SecondFactorPolicyRequest): Promise<void> =>
  requestVoid('/api/auth/factor-policy', { method: 'PUT', body: policy })

export const resetFactors = (user: string, password: string): Promise<void> =>
  requestVoid(buildPath('api', 'auth', 'users', user, 'reset-factors'), {
    method: 'POST',
    body: { password },
  })

export const createApprovalChallenge = (approvalId: string, seen: string): Promise<PasskeyChallenge> =>
  request(buildPath('api', 'approvals', approvalId, 'passkey-challenge'), { method: 'POST', body: { seen } })
