const TIMEOUT_MS = 5_000

/** Focuses the first element that matches `selector`, waiting up to five seconds for it to be rendered. */
export function focusWhenPresent(selector: string): void {
  const observer = new MutationObserver(tryFocus)
  const timer = setTimeout(() => observer.disconnect(), TIMEOUT_MS)
  function tryFocus() {
    const element = document.querySelector<HTMLElement>(selector)
    if (element) {
      observer.disconnect()
      clearTimeout(timer)
      element.focus()
    }
  }
  observer.observe(document.body, { childList: true, subtree: true })
  tryFocus()
}
