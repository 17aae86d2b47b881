import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { CurrentPasswordField, isPasswordError } from '../../components/forms/CurrentPasswordField.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { describeError } from '../../lib/api/errors.ts'
import { confirmPassword } from './api.ts'

interface Props {
  /** Completes the sentence "Confirm your identity to …". */
  readonly purpose: string
  readonly onConfirmed: () => void
  readonly onCancel: () => void
}

/** Whether the server has refused a request until the user authenticates again. */
export const needsReauthentication = (error: unknown): boolean =>
  describeError(error).code === 'PASSWORD_NEEDED'

export function ConfirmIdentityForm({ purpose, onConfirmed, onCancel }: Props) {
  const [password, setPassword] = useState('')
  const confirm = useMutation({
    mutationFn: () => confirmPassword(password),
    onSuccess: onConfirmed,
    gcTime: 0,
  })
  return (
    <Form
      submitLabel="Confirm"
      busyLabel="Confirming…"
      busy={confirm.isPending}
      error={isPasswordError(confirm.error) ? null : confirm.error}
      onSubmit={() => confirm.mutate()}
      onCancel={onCancel}
    >
      <p>Confirm your identity to {purpose}.</p>
      <CurrentPasswordField value={password} onChange={setPassword} error={confirm.error} />
    </Form>
  )
}
