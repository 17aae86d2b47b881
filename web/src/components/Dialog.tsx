import { Dialog as BaseDialog } from '@base-ui/react/dialog'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import './dialog.css'

interface Props {
  readonly label: string
  readonly className?: string | undefined
  /** Traps focus without locking the page's scrolling, which avoids a layout of the whole page. */
  readonly light?: boolean | undefined
  readonly onClose: () => void
  readonly children: ReactNode
}

/** A modal dialog that is open while it is mounted. Escape or a click outside calls `onClose`. */
export function Dialog({ label, className = '', light = false, onClose, children }: Props) {
  const popup = useRef<HTMLDivElement>(null)
  // Read during the first render, before an `autoFocus` field takes the focus.
  const [opener] = useState(() => document.activeElement)
  useEffect(
    () => () => {
      if (opener instanceof HTMLElement && opener.isConnected && document.activeElement === document.body) {
        opener.focus({ preventScroll: true })
      }
    },
    [opener],
  )
  return (
    <BaseDialog.Root open modal={light ? 'trap-focus' : true} onOpenChange={(open) => open || onClose()}>
      <BaseDialog.Portal>
        <BaseDialog.Backdrop className="dialog-backdrop" forceRender />
        <BaseDialog.Popup
          ref={popup}
          className={`dialog ${className}`}
          aria-label={label}
          aria-modal
          initialFocus={() => !popup.current?.contains(document.activeElement)}
          finalFocus={false}
        >
          {children}
        </BaseDialog.Popup>
      </BaseDialog.Portal>
    </BaseDialog.Root>
  )
}
