import type { Verification } from '../../contract/rest.gen.ts'

export const VERIFICATION_LABELS: Readonly<Record<Verification['state'], string>> = {
  verified: 'Verified',
  notConfirmed: 'Not confirmed',
  unverifiable: 'Cannot be verified',
}

export const formatVerification = ({ state, detail }: Verification): string =>
  `${VERIFICATION_LABELS[state]}: ${detail}.`

export const isUnconfirmed = (verification: Verification | null | undefined): boolean =>
  verification?.state === 'notConfirmed'

/** Says how a completed call ended. A call that changed nothing has no verification. */
export const formatCompletion = (verification: Verification | null | undefined): string =>
  verification ? formatVerification(verification) : 'Done.'
