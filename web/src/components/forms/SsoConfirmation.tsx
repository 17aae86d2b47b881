import { useEffect, useEffectEvent } from 'react'
import { useSsoPopup } from '../../hooks/useSsoPopup.ts'
import { confirmationFlow } from '../../lib/auth/sso.ts'
import { ErrorMessage } from '../status/ErrorMessage.tsx'
import { StatusIcon } from '../status/StatusIcon.tsx'

interface Props {
  /** The proof, which the form sends in place of a password. Empty until the user has confirmed. */
  readonly value: string
  readonly onChange: (value: string) => void
  /** The form's error. */
  readonly error: unknown
  readonly errorMessage: string | null
}

/** Replaces the password field for a single sign-on user, who confirms with a fresh sign-in at the provider. */
export function SsoConfirmation({ value, onChange, error, errorMessage }: Props) {
  const popup = useSsoPopup(confirmationFlow, ({ proof }) => onChange(proof))
  const discardProof = useEffectEvent(() => onChange(''))
  const failed = Boolean(error)
  // A proof is valid once, and the failed request may have used it.
  useEffect(() => {
    if (failed) {
      discardProof()
    }
  }, [failed])

  if (value !== '') {
    return (
      <p role="status">
        <StatusIcon shape="disc" tone="good" /> Identity confirmed
      </p>
    )
  }
  return (
    <div className="stack">
      <div className="inline">
        <button type="button" className="btn" onClick={() => void popup.start()}>
          Confirm identity
        </button>
        <span className="dim" role="status">
          {popup.waiting ? 'Waiting for the sign-in window…' : 'Sign in again at your provider to continue.'}
        </span>
      </div>
      {/* Blocks the form's submission, as the required password field does. */}
      <input
        className="sr-only"
        tabIndex={-1}
        aria-label="Identity confirmation"
        ref={(input) => input?.setCustomValidity('Confirm your identity first.')}
      />
      <ErrorMessage error={popup.error ?? errorMessage} />
    </div>
  )
}
