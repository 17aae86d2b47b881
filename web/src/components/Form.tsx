import type { ComponentProps, ReactNode } from 'react'
import { ErrorMessage } from './ErrorMessage.tsx'

interface Props {
  /** The words on the button that sends it, and those while that is under way. */
  readonly submitLabel: string
  readonly busyLabel?: string | undefined
  readonly busy?: boolean
  /** False while there is nothing to send yet. */
  readonly canSubmit?: boolean
  readonly error?: ComponentProps<typeof ErrorMessage>['error']
  readonly wide?: boolean
  readonly onSubmit: () => unknown
  /** One step of several has a way back, a dialog a way out. */
  readonly onBack?: (() => void) | null | undefined
  readonly onCancel?: () => void
  /** Another way on, beside it. */
  readonly extraActions?: ReactNode
  readonly children: ReactNode
}

/** What is filled in and sent, why it was refused, and the ways on and back. */
export const Form = ({ submitLabel: action, busyLabel: doing = action, busy = false, canSubmit: ready = true, ...props }: Props) => (
  <form
    className={props.wide ? 'form form-wide' : 'form'}
    onSubmit={(event) => {
      event.preventDefault()
      void props.onSubmit()
    }}
  >
    {props.children}
    <ErrorMessage error={props.error ?? null} />
    <div className={props.onCancel ? 'ask-buttons' : 'form-buttons'}>
      {props.onCancel && (
        <button type="button" className="btn" onClick={props.onCancel}>
          Cancel
        </button>
      )}
      <button type="submit" className="btn btn-strong" disabled={busy || !ready}>
        {busy ? doing : action}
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
