import type * as Rest from './rest.gen.ts'

export interface PasskeyView {
  readonly id: string
  readonly name: string
  readonly host: string
  readonly createdAt: string
  readonly lastUsedAt: string | null
}

export interface SecondFactorsView {
  readonly totp: boolean
  readonly passkeys: readonly PasskeyView[]
  readonly recoveryCodesLeft: number
  readonly required: boolean
  readonly passkeyApproval: boolean
}

export interface PasskeyChallenge {
  readonly challengeId: string
  readonly optionsJson: string
}

export interface PasskeyResponse {
  readonly challengeId: string
  readonly credential: string
}

export interface TotpSetupResponse {
  readonly challengeId: string
  readonly secret: string
  readonly qrText: string
}

export interface RecoveryCodesResponse {
  readonly recoveryCodes: readonly string[]
}

export interface SecondFactorPolicyView {
  readonly requiredRoles: readonly Rest.Role[]
  readonly operatorPasskeyApproval: boolean
  readonly enrolledUsers: readonly string[]
}

export interface SecondFactorPolicyRequest {
  readonly requiredRoles: readonly Rest.Role[]
  readonly operatorPasskeyApproval: boolean
  readonly password: string
}

export type SignInResponse = Rest.SignInResponse & { readonly enrollmentRequired?: boolean }

export type DecisionRequest = Rest.DecisionRequest & { readonly passkey?: PasskeyResponse | null }
