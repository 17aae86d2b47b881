import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react'
import './dialog.css'

interface Props {
  readonly label: string
  readonly className?: string
  /** The page beneath is covered but not made inert, which would have thousands of elements styled anew. For what has one field. */
  readonly light?: boolean
  readonly onClose: () => void
  readonly children: ReactNode
}

/** Over everything else, with the focus kept inside; Escape and a press beside it close it. */
export function Dialog({ label, className = '', light = false, onClose, children }: Props) {
  const box = useRef<HTMLDialogElement>(null)
  // As it is before a field in here takes the focus.
  const [before] = useState(() => document.activeElement)
  // What lies over another dialog must be as modal as that.
  const [covers] = useState(() => light && document.querySelector('dialog[open]') === null)
  // At once: a key that is pressed while it is there and not yet open would be taken for the page's.
  useLayoutEffect(() => {
    const element = box.current
    if (element && !element.open) {
      covers ? element.show() : element.showModal()
    }
  }, [covers])
  useEffect(() => {
    const element = box.current
    return () => {
      element?.close()
      if (before instanceof HTMLElement && before.isConnected) {
        before.focus()
      }
    }
  }, [before])
  const dialog = (
    <dialog
      ref={box}
      className={`dialog ${className}`}
      aria-label={label}
      aria-modal={covers || undefined}
      onKeyDown={(event) => {
        if (!covers) {
          return
        }
        if (event.key === 'Escape') {
          onClose()
        }
        if (event.key === 'Escape' || event.key === 'Tab') {
          event.preventDefault()
        }
      }}
      onMouseDown={(event) => {
        // The focus stays in the field.
        if (covers && !(event.target instanceof HTMLInputElement)) {
          event.preventDefault()
        }
      }}
      onCancel={(event) => {
        event.preventDefault()
        onClose()
      }}
      onPointerDown={(event) => {
        if (event.target === box.current && !covers) {
          onClose()
        }
      }}
    >
      {children}
    </dialog>
  )
  if (!covers) {
    return dialog
  }
  return (
    <div
      className="dialog-cover"
      onPointerDown={(event) => event.target === event.currentTarget && onClose()}
    >
      {dialog}
    </div>
  )
}
