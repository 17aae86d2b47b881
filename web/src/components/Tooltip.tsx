import { Tooltip as BaseTooltip } from '@base-ui/react/tooltip'
import type { ReactElement, ReactNode } from 'react'

interface Props {
  readonly content: ReactNode
  /** One focusable element that has its own accessible name. */
  readonly children: ReactElement
}

/** A hint on hover and focus. Touch screens do not show it. */
export function Tooltip({ content, children }: Props) {
  return (
    <BaseTooltip.Root disabled={!content}>
      <BaseTooltip.Trigger delay={300} render={children} />
      <BaseTooltip.Portal>
        <BaseTooltip.Positioner className="floating" sideOffset={6} collisionPadding={8}>
          <BaseTooltip.Popup className="tooltip" role="tooltip">
            {content}
          </BaseTooltip.Popup>
        </BaseTooltip.Positioner>
      </BaseTooltip.Portal>
    </BaseTooltip.Root>
  )
}
