import { flushSync } from 'react-dom'
import { useLayoutStore } from '../features/appearance/layoutStore.ts'

const FOCUSABLE = 'input, [role="listbox"], a[href], button, [tabindex="0"]'

/** Brings a panel into sight, opened, and the focus into it. */
export function revealPanel(panel: string, inside = FOCUSABLE): void {
  flushSync(() =>
    useLayoutStore.setState(({ collapsed }) => ({
      section: panel,
      collapsed: { ...collapsed, [panel]: false },
    })),
  )
  const element = document.querySelector(`.panel-${panel}`)
  const target =
    element?.querySelector<HTMLElement>(`.panel-body :is(${inside})`) ??
    element?.querySelector<HTMLElement>('.panel-head button')
  target?.focus()
  element?.scrollIntoView({ block: 'nearest' })
}
