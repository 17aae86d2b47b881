import { useEffect } from 'react'
import { hasRole, useSessionStore } from '../../features/auth/store.ts'
import { afterPageLoad } from '../../lib/async/afterPageLoad.ts'
import { waitForIdle } from '../../lib/async/waitForIdle.ts'
import { pages, preloadPage } from './pages.ts'

async function preloadPages(signal: AbortSignal): Promise<void> {
  const { role } = useSessionStore.getState()
  for (const page of pages.filter((page) => page.layout === undefined && hasRole(role, page.role))) {
    await waitForIdle()
    // A module that fails to load stays failed until the next reload, so an outage must not affect all of them.
    if (signal.aborted) {
      return
    }
    await preloadPage(page)
  }
}

/** Loads the shell's pages one by one while the browser is idle and the server is connected. */
export function usePreloadPages(connected: boolean): void {
  useEffect(() => {
    if (!connected) {
      return
    }
    const controller = new AbortController()
    const cancel = afterPageLoad(() => void preloadPages(controller.signal))
    return () => {
      cancel()
      controller.abort()
    }
  }, [connected])
}
