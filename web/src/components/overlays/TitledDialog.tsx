import { X } from 'lucide-react'
import type { ReactNode } from 'react'
import { ErrorMessage } from '../status/ErrorMessage.tsx'
import { Dialog } from './Dialog.tsx'

interface Props {
  readonly title: string
  readonly wide?: boolean | undefined
  /** If false, only a button in the content closes the dialog, as for a secret that is shown only once. */
  readonly dismissible?: boolean | undefined
  readonly onClose: () => void
  readonly children: ReactNode
}

/** A dialog with a heading and a close button. */
export function TitledDialog({ title, wide = false, dismissible = true, onClose, children }: Props) {
  return (
    <Dialog label={title} className={wide ? 'dialog-wide' : ''} onClose={dismissible ? onClose : undefined}>
      <h2 className="dialog-title">{title}</h2>
      <div className="dialog-body">{children}</div>
      {/* Last in tab order, so the content gets the initial focus. */}
      {dismissible && (
        <button
          type="button"
          className="btn btn-bare btn-icon dialog-close"
          aria-label="Close dialog"
          onClick={onClose}
        >
          <X size={16} />
        </button>
      )}
    </Dialog>
  )
}

interface ConfirmDialogProps extends Props {
  readonly confirmLabel: string
  readonly busyLabel?: string | undefined
  readonly busy?: boolean | undefined
  readonly disabled?: boolean | undefined
  readonly danger?: boolean | undefined
  readonly error?: unknown
  readonly onConfirm: () => void
}

/** Asks for confirmation. Cancel comes first, so Enter does not confirm by accident. */
export function ConfirmDialog({
  confirmLabel,
  busyLabel = 'Working…',
  busy = false,
  disabled = false,
  danger = true,
  error,
  onConfirm,
  children,
  ...dialog
}: ConfirmDialogProps) {
  return (
    <TitledDialog {...dialog}>
      <div className="stack">
        {children}
        <ErrorMessage error={error} />
        <div className="dialog-actions">
          <button type="button" className="btn" onClick={dialog.onClose}>
            Cancel
          </button>
          <button
            type="button"
            className={danger ? 'btn btn-danger' : 'btn btn-strong'}
            disabled={busy || disabled}
            onClick={onConfirm}
          >
            {busy ? busyLabel : confirmLabel}
          </button>
        </div>
      </div>
    </TitledDialog>
  )
}
