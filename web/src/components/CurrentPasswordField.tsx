import { describeError } from '../lib/errors.ts'
import { Field } from './Field.tsx'

interface Props {
  readonly value: string
  readonly onChange: (value: string) => void
  /** The form's error. It is shown here only if it concerns the password. */
  readonly error: unknown
}

const PASSWORD_ERROR_CODES = ['PASSWORD_WRONG', 'EMERGENCY_CODE']

export const isPasswordError = (error: unknown): boolean =>
  PASSWORD_ERROR_CODES.includes(describeError(error).code)

/** Asks for the user's password again before a sensitive change. */
export const CurrentPasswordField = ({ value, onChange, error }: Props) => (
  <Field
    label="Your password"
    type="password"
    autoComplete="current-password"
    value={value}
    onChange={(event) => onChange(event.target.value)}
    error={isPasswordError(error) ? describeError(error).message : null}
    required
  />
)
