import { Popover as BasePopover } from '@base-ui/react/popover'
import { type MouseEvent, type ReactNode, useId, useState } from 'react'

export interface PopoverProps {
  readonly label: string
  /** The content of the button. */
  readonly trigger: ReactNode
  /** The class of the button. */
  readonly className?: string | undefined
  readonly children: ReactNode
}

/** Replaces the plain button of `Popover` after its first click, and therefore starts open. */
export function ActivePopover({ label, trigger, className, children }: PopoverProps) {
  const [open, setOpen] = useState(true)
  const triggerId = useId()
  const closeOnSelection = ({ target }: MouseEvent) => {
    if (target instanceof Element && target.closest('a[href], [data-close]')) {
      setOpen(false)
    }
  }
  return (
    <BasePopover.Root open={open} triggerId={triggerId} onOpenChange={setOpen}>
      <BasePopover.Trigger id={triggerId} className={className} aria-label={label}>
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
