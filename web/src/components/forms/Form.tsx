import { type ReactNode, useRef } from 'react'
import { ErrorMessage } from '../status/ErrorMessage.tsx'

interface Props {
  readonly submitLabel: string
  readonly busyLabel?: string | undefined
  readonly busy?: boolean | undefined
  readonly canSubmit?: boolean | undefined
  readonly danger?: boolean | undefined
  readonly error?: unknown
  readonly wide?: boolean | undefined
  /** While a returned promise is pending, further submits are ignored. */
  readonly onSubmit: () => unknown
  readonly onBack?: (() => void) | null | undefined
  readonly onCancel?: (() => void) | undefined
  readonly extraActions?: ReactNode
  readonly children?: ReactNode
}

/** A form with its error message and buttons. */
export function Form({
  submitLabel,
  busyLabel = submitLabel,
  busy = false,
  canSubmit = true,
  ...props
}: Props) {
  const submitting = useRef(false)
  const submit = async () => {
    if (busy || !canSubmit || submitting.current) {
      return
    }
    const result = props.onSubmit()
    if (result instanceof Promise) {
      submitting.current = true
      await result.finally(() => {
        submitting.current = false
      })
    }
  }
  return (
    <form
      className={props.wide ? 'form form-wide' : 'form'}
      onSubmit={(event) => {
        event.preventDefault()
        // React events cross portals: a dialog's form must not submit the form that opened the dialog.
        event.stopPropagation()
        void submit()
      }}
    >
      {props.children}
      <ErrorMessage error={props.error} />
      <div className={props.onCancel ? 'dialog-actions' : 'form-buttons'}>
        {props.onCancel && (
          <button type="button" className="btn" onClick={props.onCancel}>
            Cancel
          </button>
        )}
        <button
          type="submit"
          className={props.danger ? 'btn btn-danger' : 'btn btn-strong'}
          disabled={busy || !canSubmit}
        >
          {busy ? busyLabel : submitLabel}
        </button>
        {props.extraActions}
        {props.onBack && (
          <button type="button" className="btn btn-bare" disabled={busy} onClick={props.onBack}>
            Back
          </button>
        )}
      </div>
    </form>
  )
}
