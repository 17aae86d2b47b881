import { useId } from 'react'
import './segmented-control.css'

interface Props<T extends string> {
  readonly label: string
  readonly options: readonly T[]
  readonly value: T
  /** Shows each as a disc of the accent of that name. */
  readonly swatches?: boolean
  readonly onChange: (choice: T) => void
}

/** One of a few, side by side. */
export function SegmentedControl<T extends string>({ label: name, options: all, value: chosen, swatches = false, onChange: onChoose }: Props<T>) {
  const group = useId()
  return (
    <fieldset className="choices">
      <legend>{name}</legend>
      <div>
        {all.map((choice) => (
          <label key={choice} title={swatches ? choice : undefined}>
            <input type="radio" name={group} checked={chosen === choice} onChange={() => onChoose(choice)} />
            <span>
              {swatches && <i className="swatch" data-accent={choice} />}
              <span className={swatches ? 'sr-only' : undefined}>{choice}</span>
            </span>
          </label>
        ))}
      </div>
    </fieldset>
  )
}
