import { useMutation } from '@tanstack/react-query'
import { useId, useState } from 'react'
import { Field } from '../../../components/forms/Field.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import type { SecondFactorPrompt } from '../../../contract/problem.ts'
import { ApiError } from '../../../lib/api/http.ts'
import { signIn } from '../session.ts'
import { getPasskeyProblem, signWithPasskey } from './passkeys.ts'

export interface PendingSignIn {
  readonly user: string
  readonly password: string
  readonly prompt: SecondFactorPrompt
}

/** A challenge works once and expires, so each attempt requests its own. */
async function signInWithPasskey(user: string, password: string): Promise<void> {
  try {
    await signIn(user, password)
  } catch (error) {
    const challenge = error instanceof ApiError ? error.secondFactor?.passkey : null
    if (!challenge) {
      throw error
    }
    await signIn(user, password, { passkey: await signWithPasskey(challenge) })
  }
}

function explainMissingPasskey({ passkey, passkeyHosts }: SecondFactorPrompt): string | null {
  if (passkey) {
    return getPasskeyProblem()
  }
  return passkeyHosts.length > 0
    ? `Your passkeys work only when you open Jarvis at ${passkeyHosts.join(' or ')}.`
    : null
}

interface Props {
  readonly pending: PendingSignIn
  readonly onBack: () => void
}

/** The second step of a sign-in. */
export default function SecondFactorForm({ pending: { user, password, prompt }, onBack }: Props) {
  const titleId = useId()
  const [code, setCode] = useState('')
  const [usesRecoveryCode, setUsesRecoveryCode] = useState(!prompt.totp)
  const verify = useMutation({
    mutationFn: (method: 'passkey' | 'code') =>
      method === 'passkey' ? signInWithPasskey(user, password) : signIn(user, password, { code }),
    onError: () => setCode(''),
    // The mutation refers to the password, so it must not outlive the form.
    gcTime: 0,
  })
  const passkeyNote = explainMissingPasskey(prompt)
  const canUsePasskey = prompt.passkey !== null && passkeyNote === null
  return (
    <form
      className="login card"
      aria-labelledby={titleId}
      onSubmit={(event) => {
        event.preventDefault()
        verify.mutate('code')
      }}
    >
      <h1 id={titleId}>Two-factor authentication</h1>
      {canUsePasskey && (
        <button
          type="button"
          className="btn btn-strong"
          disabled={verify.isPending}
          onClick={() => verify.mutate('passkey')}
        >
          Use passkey
        </button>
      )}
      {passkeyNote && <p className="login-note">{passkeyNote}</p>}
      <Field
        label={usesRecoveryCode ? 'Recovery code' : 'Authenticator code'}
        inputMode={usesRecoveryCode ? 'text' : 'numeric'}
        autoComplete="one-time-code"
        autoFocus
        spellCheck={false}
        maxLength={64}
        value={code}
        onChange={(event) => setCode(event.target.value)}
        required
      />
      <ErrorMessage error={verify.error} />
      <button type="submit" className={canUsePasskey ? 'btn' : 'btn btn-strong'} disabled={verify.isPending}>
        Verify code
      </button>
      {prompt.totp && (
        <button type="button" className="btn btn-bare" onClick={() => setUsesRecoveryCode(!usesRecoveryCode)}>
          {usesRecoveryCode ? 'Use authenticator app' : 'Use recovery code'}
        </button>
      )}
      <button type="button" className="btn btn-bare" onClick={onBack}>
        Back
      </button>
    </form>
  )
}
