import { useEffect } from 'react'

const USER_EVENTS = ['wheel', 'pointerdown', 'keydown'] as const

/** Scrolls to an element, and keeps it in view while the content above it loads, until the user takes over. */
export function useScrollToSection(elementId: string | null): void {
  useEffect(() => {
    const element = elementId === null ? null : document.getElementById(elementId)
    if (!element?.parentElement) {
      return
    }
    const observer = new ResizeObserver(() => element.scrollIntoView())
    const listeners = new AbortController()
    const stop = () => {
      observer.disconnect()
      listeners.abort()
    }
    observer.observe(element.parentElement)
    for (const type of USER_EVENTS) {
      element.ownerDocument.addEventListener(type, stop, { passive: true, signal: listeners.signal })
    }
    return stop
  }, [elementId])
}
