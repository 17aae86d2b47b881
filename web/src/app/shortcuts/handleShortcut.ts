import { useLayoutStore } from '../../features/appearance/layoutStore.ts'
import { hasRole, useSessionStore } from '../../features/auth/store.ts'
import { bufferTypeAhead, closeOverlay, useOverlayStore } from '../overlayStore.ts'
import { openPalette, type Shortcut, shortcuts } from './shortcuts.ts'
import { getFocusedRow } from './tableNavigation.ts'

const SEQUENCE_PREFIX = 'g'
const SEQUENCE_TIMEOUT_MS = 1_500
const TEXT_INPUTS = 'input:not([type="radio"], [type="checkbox"]), textarea, select, [contenteditable]'
const MODAL_ELEMENTS = '[role="dialog"][aria-modal="true"], [role="menu"][data-open]'

const shortcutsByKeys = new Map(shortcuts.map((shortcut) => [shortcut.keys, shortcut]))

let prefixPressedAt: number | null = null

const isTyping = (target: EventTarget | null) =>
  target instanceof HTMLElement && target.closest(TEXT_INPUTS) !== null

const isModalOpen = () => document.querySelector(MODAL_ELEMENTS) !== null

const isPaletteLoading = () => useOverlayStore.getState().open === 'palette' && !isModalOpen()

function findShortcut(event: KeyboardEvent): Shortcut | undefined {
  const inSequence = prefixPressedAt !== null && event.timeStamp - prefixPressedAt < SEQUENCE_TIMEOUT_MS
  prefixPressedAt = !inSequence && event.key === SEQUENCE_PREFIX ? event.timeStamp : null
  return shortcutsByKeys.get(inSequence ? `${SEQUENCE_PREFIX} ${event.key}` : event.key)
}

function bufferPaletteKey(event: KeyboardEvent): void {
  if (bufferTypeAhead(event.key)) {
    event.preventDefault()
  } else if (event.key === 'Escape') {
    closeOverlay()
  }
}

function handleSingleKey(event: KeyboardEvent): void {
  if (!useLayoutStore.getState().keys || isTyping(event.target) || isModalOpen()) {
    return
  }
  const shortcut = findShortcut(event)
  if (!shortcut?.run || !hasRole(useSessionStore.getState().role, shortcut.role)) {
    return
  }
  if (shortcut.group === 'Tables' && !getFocusedRow()) {
    return
  }
  event.preventDefault()
  shortcut.run()
}

/** Runs the shortcut for a key press. Only Ctrl+K works while the user is typing or a dialog is open. */
export function handleShortcut(event: KeyboardEvent): void {
  if (event.defaultPrevented || event.isComposing) {
    return
  }
  const hasCommandKey = event.ctrlKey || event.metaKey
  if (hasCommandKey && !event.altKey && !event.shiftKey && event.key.toLowerCase() === 'k') {
    event.preventDefault()
    openPalette()
    return
  }
  // Some keyboard layouts need AltGr to type brackets.
  if ((hasCommandKey || event.altKey) && !event.getModifierState('AltGraph')) {
    return
  }
  if (isPaletteLoading()) {
    bufferPaletteKey(event)
  } else {
    handleSingleKey(event)
  }
}
