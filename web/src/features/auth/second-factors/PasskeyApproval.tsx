import { useMutation, useQuery } from '@tanstack/react-query'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import type { ApprovalView, PasskeyResponse } from '../../../contract/rest.gen.ts'
import { createApprovalChallenge, factorsQuery } from './api.ts'
import { getPasskeyProblem, signWithPasskey } from './passkeys.ts'

type Approval = Pick<ApprovalView, 'id' | 'seen'>

/** The signature is valid only for this request with this plan. */
export const signApproval = async ({ id, seen: planDigest }: Approval): Promise<PasskeyResponse> =>
  signWithPasskey(await createApprovalChallenge(id, planDigest))

interface ButtonProps {
  readonly disabled: boolean
  readonly onClick: () => void
}

/** Offers a passkey in place of the approval passphrase, if the user has one and may use it. */
export function PasskeyButton({ disabled, onClick }: ButtonProps) {
  const factors = useQuery(factorsQuery).data
  if (!factors?.passkeyApproval || factors.passkeys.length === 0) {
    return null
  }
  const hosts = [...new Set(factors.passkeys.map(({ host }) => host))]
  const problem = hosts.includes(window.location.hostname)
    ? getPasskeyProblem()
    : `To approve with a passkey, open Jarvis at ${hosts.join(' or ')}.`
  if (problem) {
    return <p className="dim">{problem}</p>
  }
  return (
    <div className="inline">
      <span className="dim">or</span>
      <button type="button" className="btn btn-danger" disabled={disabled} onClick={onClick}>
        Approve with passkey
      </button>
    </div>
  )
}

interface Props {
  readonly approval: Approval
  readonly disabled: boolean
  readonly onSigned: (passkey: PasskeyResponse) => void
}

/** Signs a pending request. */
export function PasskeyApproval({ approval, disabled, onSigned }: Props) {
  const sign = useMutation({ mutationFn: () => signApproval(approval) })
  return (
    <>
      <ErrorMessage error={sign.error} />
      <PasskeyButton
        disabled={disabled || sign.isPending}
        // This callback does not run if the dialog was closed during the prompt.
        onClick={() => sign.mutate(undefined, { onSuccess: (passkey) => onSigned(passkey) })}
      />
    </>
  )
}
