import { Ellipsis } from 'lucide-react'
import { type ReactNode, type SyntheticEvent, useRef, useState } from 'react'
import { flushSync } from 'react-dom'

interface Props {
  readonly label: string
  /** A `Menu` with the same label and the default button. */
  readonly children: ReactNode
}

const ICON = <Ellipsis size={16} />

/** Shows a plain button in place of a menu until it is first opened, because a menu is slow to mount. */
export function LazyMenu({ label, children }: Props) {
  const container = useRef<HTMLSpanElement>(null)
  const [isActive, setIsActive] = useState(false)

  // The menu's own button receives a copy of the event, so it opens as it does for that mouse button or key.
  const activate = (event: SyntheticEvent, copy: Event) => {
    event.preventDefault()
    event.stopPropagation()
    const hadFocus = document.activeElement === event.currentTarget
    flushSync(() => setIsActive(true))
    const trigger = container.current?.querySelector('button')
    if (hadFocus) {
      trigger?.focus()
    }
    trigger?.dispatchEvent(copy)
  }

  return (
    <span ref={container}>
      {isActive ? (
        children
      ) : (
        <button
          type="button"
          className="btn btn-bare btn-icon"
          aria-label={label}
          aria-haspopup="menu"
          aria-expanded={false}
          onClick={(event) =>
            activate(event, new MouseEvent('click', { bubbles: true, detail: event.detail }))
          }
          onKeyDown={(event) => {
            if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
              activate(event, new KeyboardEvent('keydown', { bubbles: true, key: event.key }))
            }
          }}
        >
          {ICON}
        </button>
      )}
    </span>
  )
}
