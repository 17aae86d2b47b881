import { useId } from 'react'
import { capitalize } from '../../lib/format.ts'
import './view-switch.css'

interface Props<T extends string> {
  /** The accessible name. It is not displayed. */
  readonly label: string
  readonly options: readonly T[]
  readonly value: T
  readonly onChange: (value: T) => void
}

/** A compact radio group that selects what a panel shows. */
export function ViewSwitch<T extends string>({ label, options, value, onChange }: Props<T>) {
  const name = useId()
  return (
    <fieldset className="view-switch" aria-label={label}>
      {options.map((option) => (
        <label key={option}>
          <input type="radio" name={name} checked={option === value} onChange={() => onChange(option)} />
          {capitalize(option)}
        </label>
      ))}
    </fieldset>
  )
}
