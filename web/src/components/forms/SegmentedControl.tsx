import { useId } from 'react'
import './segmented-control.css'

interface Props<T extends string> {
  readonly label: string
  readonly options: readonly T[]
  readonly value: T
  /** Shows each option as a swatch of the accent color with that name. */
  readonly swatches?: boolean
  readonly onChange: (option: T) => void
}

/** A radio group that is shown as a row of buttons. */
export function SegmentedControl<T extends string>({
  label,
  options,
  value,
  swatches = false,
  onChange,
}: Props<T>) {
  const groupName = useId()
  return (
    <fieldset className="segmented">
      <legend>{label}</legend>
      <div>
        {options.map((option) => (
          <label key={option} title={swatches ? option : undefined}>
            <input
              type="radio"
              name={groupName}
              checked={value === option}
              onChange={() => onChange(option)}
            />
            <span>
              {swatches && <i className="swatch" data-accent={option} />}
              <span className={swatches ? 'sr-only' : undefined}>{option}</span>
            </span>
          </label>
        ))}
      </div>
    </fieldset>
  )
}
