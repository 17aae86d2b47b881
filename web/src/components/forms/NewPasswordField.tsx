import { useState } from 'react'
import {
  getPasswordStrength,
  MAX_PASSWORD_LENGTH,
  MIN_PASSWORD_LENGTH,
} from '../../lib/auth/passwordStrength.ts'
import { Field } from './Field.tsx'

interface Props {
  readonly label?: string
  readonly user?: string
  readonly value: string
  readonly onChange: (value: string) => void
}

const SCORE_TONES = ['bad', 'bad', 'warn', 'good', 'good'] as const

/** A field for a new password, with a strength meter and an option to reveal it. */
export function NewPasswordField({ label = 'Password', user = '', value, onChange }: Props) {
  const [revealed, setRevealed] = useState(false)
  const { score, label: strengthLabel } = getPasswordStrength(value, user)
  return (
    <div className="new-password">
      <Field
        label={label}
        type={revealed ? 'text' : 'password'}
        autoComplete="new-password"
        minLength={MIN_PASSWORD_LENGTH}
        maxLength={MAX_PASSWORD_LENGTH}
        required
        spellCheck={false}
        value={value}
        onChange={(event) => onChange(event.target.value)}
        hint={
          value === '' ? (
            `At least ${MIN_PASSWORD_LENGTH} characters. Several random words make a strong password.`
          ) : (
            <span className={`strength tone-${SCORE_TONES[score]}`} data-score={score}>
              <i />
              <i />
              <i />
              <i />
              <span>{strengthLabel}</span>
            </span>
          )
        }
      />
      <label className="tick">
        <input type="checkbox" checked={revealed} onChange={(event) => setRevealed(event.target.checked)} />
        <span>Show password</span>
      </label>
    </div>
  )
}
