import type { CauseCode, PasskeyChallenge } from './rest.gen.ts'

/** The factors with which a sign-in can continue. A recovery code is always accepted. */
export interface SecondFactorPrompt {
  readonly totp: boolean
  /** Null if the account has no passkey for this host name. */
  readonly passkey: PasskeyChallenge | null
  readonly passkeyHosts: readonly string[]
}

/** RFC 9457; `code` is stable. */
export interface ProblemDetails {
  readonly title?: string
  readonly detail?: string
  readonly status?: number
  readonly code?: string
  readonly traceId?: string
  /** Validation errors by field. */
  readonly errors?: Readonly<Record<string, readonly string[]>>
  /** The tool argument or policy field that the error concerns. */
  readonly argument?: string
  /** The reason for a refusal of the safety gate. */
  readonly cause?: CauseCode | null
  /** Commands that fix the error when run on a node. */
  readonly fixCommands?: readonly string[]
  /** Sent with `SECOND_FACTOR_REQUIRED`. */
  readonly secondFactor?: SecondFactorPrompt
  /** Sent with `EDIT_CONFLICT`: the paths of the fields that were changed elsewhere. */
  readonly changedFields?: readonly string[]
  /** Sent with `EDIT_CONFLICT`. 0 if the item was deleted. */
  readonly currentVersion?: number
}
