import { type ReactNode, useId } from 'react'

interface Props {
  readonly label: ReactNode
  readonly checked: boolean
  readonly hint?: ReactNode
  readonly disabled?: boolean | undefined
  readonly onChange: (checked: boolean) => void
}

export function Checkbox({ label, checked, hint, disabled, onChange }: Props) {
  const hintId = useId()
  return (
    <div className="checkbox">
      <label>
        <input
          type="checkbox"
          checked={checked}
          disabled={disabled}
          aria-describedby={hint ? hintId : undefined}
          onChange={(event) => onChange(event.target.checked)}
        />
        <span>{label}</span>
      </label>
      {hint && (
        <p id={hintId} className="entry-hint">
          {hint}
        </p>
      )}
    </div>
  )
}
