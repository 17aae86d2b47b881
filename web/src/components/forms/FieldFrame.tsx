import { type ReactNode, useId } from 'react'

export interface FieldFrameProps {
  readonly label: string
  readonly hideLabel?: boolean | undefined
  readonly hint?: ReactNode
  readonly error?: string | null | undefined
}

interface ControlProps {
  readonly id: string
  readonly 'aria-invalid': true | undefined
  readonly 'aria-describedby': string | undefined
}

interface Props extends FieldFrameProps {
  readonly children: (control: ControlProps) => ReactNode
}

/** The label, hint and error around a form control, linked to it for screen readers. */
export function FieldFrame({ label, hideLabel, hint, error, children }: Props) {
  const id = useId()
  const describedBy = [hint && `${id}-hint`, error && `${id}-error`].filter(Boolean).join(' ')
  return (
    <div className="entry">
      <label htmlFor={id} className={hideLabel ? 'sr-only' : undefined}>
        {label}
      </label>
      {children({
        id,
        'aria-invalid': error ? true : undefined,
        'aria-describedby': describedBy || undefined,
      })}
      {hint && (
        <p id={`${id}-hint`} className="entry-hint">
          {hint}
        </p>
      )}
      {error && (
        <p id={`${id}-error`} className="entry-error">
          {error}
        </p>
      )}
    </div>
  )
}
