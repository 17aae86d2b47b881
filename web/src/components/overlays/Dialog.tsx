import { Dialog as BaseDialog } from '@base-ui/react/dialog'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import './dialog.css'

interface Props {
  readonly label: string
  readonly className?: string | undefined
  /** Traps focus without locking the page's scrolling, which avoids a layout of the whole page. */
  readonly light?: boolean | undefined
  readonly onClose: (() => void) | undefined
  readonly children: ReactNode
}

let dialogCount = 0

/** The numbers of the open dialogs. Base UI knows which dialog is on top only if it is a child of the other. */
const openDialogs = new Set<number>()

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
  const [number] = useState(() => ++dialogCount)
  useEffect(() => {
    openDialogs.add(number)
    return () => void openDialogs.delete(number)
  }, [number])
  const closeIfOnTop = (open: boolean) => {
    if (!open && number >= Math.max(...openDialogs)) {
      onClose?.()
    }
  }
  return (
    <BaseDialog.Root open modal={light ? 'trap-focus' : true} onOpenChange={closeIfOnTop}>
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
