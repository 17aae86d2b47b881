import { notifyManager } from '@tanstack/react-query'

const CONFIRMING_BUTTONS = 'button[type="submit"], .btn-strong, .btn-danger'

/** Makes a double click, or Enter pressed twice, one submit of any form or dialog. */
export function preventDoubleSubmits(): void {
  // By default, a mutation disables its button only after a timer, which the second click can overtake.
  notifyManager.setScheduler((notify) => queueMicrotask(notify))
  // The first click may have been answered already, or have put another dialog's button under the pointer.
  document.addEventListener(
    'click',
    (event) => {
      if (event.detail > 1 && event.target instanceof Element && event.target.closest(CONFIRMING_BUTTONS)) {
        event.preventDefault()
        event.stopPropagation()
      }
    },
    { capture: true },
  )
}
