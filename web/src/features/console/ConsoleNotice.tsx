import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { CurrentPasswordField, isPasswordError } from '../../components/forms/CurrentPasswordField.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { confirmPassword } from '../auth/api.ts'
import type { ConsoleState } from './useConsole.ts'

interface Props {
  readonly state: ConsoleState
  readonly onReconnect: () => void
}

/** Explains why no screen is shown, and offers the next step. */
export function ConsoleNotice({ state, onReconnect }: Props) {
  if (state.status === 'connected') {
    return null
  }
  if (state.status === 'connecting') {
    return <p className="console-notice">Opening the console…</p>
  }
  return (
    <div className="console-notice stack">
      <p role="alert">{state.end.message}</p>
      {state.end.code === 'PASSWORD_NEEDED' ? (
        <PasswordForm onConfirmed={onReconnect} />
      ) : (
        <button type="button" className="btn btn-strong" onClick={onReconnect}>
          {state.status === 'reconnecting' ? 'Reconnect now' : 'Reconnect'}
        </button>
      )}
    </div>
  )
}

function PasswordForm({ onConfirmed }: { readonly onConfirmed: () => void }) {
  const [password, setPassword] = useState('')
  const confirmation = useMutation({
    mutationFn: () => confirmPassword(password),
    onSuccess: onConfirmed,
    gcTime: 0,
  })
  return (
    <Form
      submitLabel="Open console"
      busy={confirmation.isPending}
      error={isPasswordError(confirmation.error) ? null : confirmation.error}
      onSubmit={() => confirmation.mutate()}
    >
      <CurrentPasswordField value={password} onChange={setPassword} error={confirmation.error} />
    </Form>
  )
}
