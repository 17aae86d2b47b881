import type { KeyboardEvent, MouseEvent } from 'react'

const NAME_LINK = 'a[data-vmid]'
const ROW_STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 }

function openRowMenu(event: KeyboardEvent | MouseEvent, target: Element): void {
  const trigger = target.closest('tr')?.querySelector<HTMLElement>('[aria-haspopup="menu"]')
  if (trigger) {
    event.preventDefault()
    event.stopPropagation()
    trigger.click()
  }
}

function onKeyDown(event: KeyboardEvent<HTMLElement>): void {
  const { target } = event
  if (
    !(target instanceof HTMLElement) ||
    !target.matches(NAME_LINK) ||
    event.ctrlKey ||
    event.metaKey ||
    event.altKey
  ) {
    return
  }
  const step = ROW_STEPS[event.key]
  if (step) {
    event.preventDefault()
    const links = [...event.currentTarget.querySelectorAll<HTMLElement>(NAME_LINK)]
    links[links.indexOf(target) + step]?.focus()
  } else if (event.key === 'a') {
    openRowMenu(event, target)
  }
}

function onContextMenu(event: MouseEvent): void {
  // Links and selected text keep the browser's menu.
  if (event.target instanceof Element && !event.target.closest('a') && !window.getSelection()?.toString()) {
    openRowMenu(event, event.target)
  }
}

/** Handlers for the table's container: arrow keys move between guests; `a` and a right click open a row's menu. */
export const rowShortcuts = { onKeyDown, onContextMenu }
