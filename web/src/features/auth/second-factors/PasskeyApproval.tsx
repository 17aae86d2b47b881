import { useMutation, useQuery } from '@tanstack/react-query'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import type { ApprovalView, PasskeyResponse } from '../../../contract/rest.gen.ts'
import { createApprovalChallenge, factorsQuery } from './api.ts'
import { getPasskeyProblem, signWithPasskey } from './passkeys.ts'

interface Props {
  readonly approval: Pick<ApprovalView, 'id' | 'seen'>
  readonly disabled: boolean
  readonly onSigned: (passkey: PasskeyResponse) => void
}

/** Offers a passkey in place of the approval passphrase, if the user has one and may use it. */
export function PasskeyApproval({ approval: { id, seen: planDigest }, disabled, onSigned }: Props) {
  const factors = useQuery(factorsQuery).data
  const sign = useMutation({
    mutationFn: async () => signWithPasskey(await createApprovalChallenge(id, planDigest)),
  })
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
    <>
      <ErrorMessage error={sign.error} />
      <div className="inline">
        <span className="dim">or</span>
        <button
          type="button"
          className="btn btn-danger"
          disabled={disabled || sign.isPending}
          // This callback does not run if the dialog was closed during the prompt.
          onClick={() => sign.mutate(undefined, { onSuccess: (passkey) => onSigned(passkey) })}
        >
          Approve with passkey
        </button>
      </div>
    </>
  )
}
