import { describeError } from '../../lib/api/errors.ts'
import { isSsoSession } from '../../lib/auth/tokens.ts'
import { Field } from './Field.tsx'
import { SsoConfirmation } from './SsoConfirmation.tsx'

interface Props {
  readonly value: string
  readonly onChange: (value: string) => void
  /** The form's error. It is shown here only if it concerns the password. */
  readonly error: unknown
}

const PASSWORD_ERROR_CODES = ['PASSWORD_WRONG', 'EMERGENCY_CODE']

export const isPasswordError = (error: unknown): boolean =>
  PASSWORD_ERROR_CODES.includes(describeError(error).code)

/** Asks for the user's password again before a sensitive change, or for a fresh single sign-on. */
export function CurrentPasswordField({ value, onChange, error }: Props) {
  const errorMessage = isPasswordError(error) ? describeError(error).message : null
  if (isSsoSession()) {
    return <SsoConfirmation value={value} onChange={onChange} error={error} errorMessage={errorMessage} />
  }
  return (
    <Field
      label="Your password"
      type="password"
      autoComplete="current-password"
      value={value}
      onChange={(event) => onChange(event.target.value)}
      error={errorMessage}
      required
    />
  )
}
