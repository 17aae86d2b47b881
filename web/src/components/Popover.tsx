import { type ComponentType, useEffect, useState } from 'react'
import type { PopoverProps } from './ActivePopover.tsx'

let loaded: ComponentType<PopoverProps> | null = null

/** Loads the popover library, which is kept out of the first load. A failure is retried on the next click. */
async function preloadPopover(): Promise<void> {
  loaded ??= await import('./ActivePopover.tsx').then(
    (module) => module.ActivePopover,
    () => null,
  )
}

/** A button that opens a floating panel. A click on a link or on `[data-close]` closes the panel. */
export function Popover({ className = 'chip', ...props }: PopoverProps) {
  const [Active, setActive] = useState<typeof loaded>(null)
  useEffect(() => void preloadPopover(), [])
  if (Active) {
    return <Active className={className} {...props} />
  }
  const open = async () => {
    if (!loaded) {
      await preloadPopover()
    }
    setActive(() => loaded)
  }
  return (
    <button
      type="button"
      className={className}
      aria-label={props.label}
      aria-haspopup="dialog"
      aria-expanded={false}
      onClick={() => void open()}
    >
      {props.trigger}
    </button>
  )
}
