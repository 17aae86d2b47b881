import { useSyncExternalStore } from 'react'

/** The widths of the page's content at which the style sheets' container queries change the layout. */
export const PAGE_BREAKPOINTS = { sm: 640, md: 860, lg: 1160 }

const listeners = new Set<() => void>()
let pageWidth: number | null = null

function setPageWidth(width: number | null): void {
  pageWidth = width
  for (const listener of listeners) {
    listener()
  }
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** Follows the content width of the element that contains the page, until the returned function is called. */
export function observePageWidth(page: HTMLElement): () => void {
  const measure = () => {
    const { paddingLeft, paddingRight } = getComputedStyle(page)
    const width = page.clientWidth - Number.parseFloat(paddingLeft) - Number.parseFloat(paddingRight)
    setPageWidth(width > 0 ? width : null)
  }
  let frame = 0
  // A new layout changes the page's height, which must not happen inside the observer's callback.
  const observer = new ResizeObserver(() => {
    cancelAnimationFrame(frame)
    frame = requestAnimationFrame(measure)
  })
  measure()
  observer.observe(page)
  return () => {
    observer.disconnect()
    cancelAnimationFrame(frame)
    setPageWidth(null)
  }
}

const getBreakpoint = () =>
  Object.values(PAGE_BREAKPOINTS).findLast((width) => (pageWidth ?? innerWidth) >= width) ?? 0

/** The largest breakpoint that the page reaches, or 0. Outside the shell, the window is the page. */
export const usePageBreakpoint = (): number => useSyncExternalStore(subscribe, getBreakpoint)

/** Whether the page has the layout of a phone, as it also does beside the assistant in a small window. */
export const useIsNarrowPage = (): boolean => useSyncExternalStore(subscribe, () => getBreakpoint() === 0)
