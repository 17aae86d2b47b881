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

const UPDATE_CHECK_TOOLS = new Set([
  'check_all_guests',
  'refresh_container_updates',
  'refresh_updates',
  'refresh_vm_updates',
])

/** A check for updates only refreshes package lists, so there is no change that a user would want verified. */
export const isUpdateCheck = (tool: string): boolean => UPDATE_CHECK_TOOLS.has(tool)

/** Says how a completed call ended. A call that changed nothing has no verification. */
export const formatCompletion = (verification: Verification | null | undefined): string =>
  verification ? formatVerification(verification) : 'Done.'
