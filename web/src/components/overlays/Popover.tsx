import { Popover as BasePopover } from '@base-ui/react/popover'
import { type MouseEvent, type ReactNode, useState } from 'react'

interface Props {
  readonly label: string
  /** The content of the button. */
  readonly trigger: ReactNode
  /** The class of the button. */
  readonly className?: string | undefined
  readonly children: ReactNode
}

/** A button that opens a floating panel. A click on a link or on `[data-close]` closes the panel. */
export function Popover({ label, trigger, className = 'chip', children }: Props) {
  const [open, setOpen] = useState(false)
  const closeOnSelection = ({ target }: MouseEvent) => {
    if (target instanceof Element && target.closest('a[href], [data-close]')) {
      setOpen(false)
    }
  }
  return (
    <BasePopover.Root open={open} onOpenChange={setOpen}>
      <BasePopover.Trigger className={className} aria-label={label}>
        {trigger}
      </BasePopover.Trigger>
      <BasePopover.Portal>
        <BasePopover.Positioner className="floating" align="end" sideOffset={6} collisionPadding={12}>
          <BasePopover.Popup className="popover-sheet" aria-label={label} onClick={closeOnSelection}>
            {children}
          </BasePopover.Popup>
        </BasePopover.Positioner>
      </BasePopover.Portal>
    </BasePopover.Root>
  )
}
