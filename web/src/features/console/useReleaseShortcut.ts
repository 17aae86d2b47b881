import { type KeyboardEvent, useRef } from 'react'

const MODIFIERS = new Set(['Control', 'Alt', 'Shift', 'Meta'])

/** Returns handlers that call `onRelease` after Ctrl+Alt+Shift is pressed without another key. */
export function useReleaseShortcut(onRelease: () => void) {
  const isPressed = useRef(false)
  return {
    onKeyDownCapture(event: KeyboardEvent) {
      isPressed.current = event.ctrlKey && event.altKey && event.shiftKey && MODIFIERS.has(event.key)
    },
    // Waits for the last key to come up. Otherwise the guest would keep the modifiers held.
    onKeyUpCapture(event: KeyboardEvent) {
      if (isPressed.current && !event.ctrlKey && !event.altKey && !event.shiftKey) {
        isPressed.current = false
        onRelease()
      }
    },
  }
}
