import { type ReactNode, useId } from 'react'

export interface Option<T extends string> {
  readonly value: T
  readonly label: string
  readonly detail?: ReactNode
  /** Disables the option and is shown in its row. */
  readonly disabledReason?: string | null | undefined
}

interface Props<T extends string> {
  readonly label: string
  readonly value: T | null
  readonly options: readonly Option<T>[]
  readonly error?: string | null | undefined
  readonly onChange: (value: T) => void
}

/** Radio buttons as rows, each with details such as free memory. */
export function OptionList<T extends string>({ label, value, options, error, onChange }: Props<T>) {
  const id = useId()
  return (
    <fieldset className="option-list" aria-describedby={error ? `${id}-error` : undefined}>
      <legend>{label}</legend>
      {options.map((option, index) => (
        <label key={option.value}>
          <input
            type="radio"
            name={id}
            checked={option.value === value}
            disabled={Boolean(option.disabledReason)}
            aria-label={option.label}
            aria-describedby={`${id}-${index}`}
            onChange={() => onChange(option.value)}
          />
          <b>{option.label}</b>
          <span id={`${id}-${index}`} className="option-detail">
            {option.detail}{' '}
            {option.disabledReason && <span className="text-warn">{option.disabledReason}</span>}
          </span>
        </label>
      ))}
      {error && (
        <p id={`${id}-error`} className="entry-error">
          {error}
        </p>
      )}
    </fieldset>
  )
}
