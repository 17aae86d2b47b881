import { createBrowserHistory } from '@tanstack/react-router'
import { create } from 'zustand'

/** The history that the router uses. */
export const browserHistory = createBrowserHistory()

/** The current path, for stores and other code outside the router. */
export const usePathname = create<{ readonly path: string }>(() => ({
  path: browserHistory.location.pathname,
}))

browserHistory.subscribe(({ location }) => usePathname.setState({ path: location.pathname }))

/** Navigates from outside a component. `to` can include a query string and a fragment. */
export function navigate(to: string, replace = false): void {
  const target = new URL(to, new URL(browserHistory.location.href, window.location.origin))
  const href = target.pathname + target.search + target.hash
  if (href === browserHistory.location.href) {
    return
  }
  if (replace) {
    browserHistory.replace(href)
  } else {
    browserHistory.push(href)
  }
  // The history updates `window.location` in a microtask, but callers read it immediately.
  browserHistory.flush()
}
