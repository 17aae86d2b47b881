const FALLBACK_DELAY_MS = 200

/** Resolves when the main thread is idle. Safari has no `requestIdleCallback`, so it waits for a short time. */
export function waitForIdle(): Promise<void> {
  return new Promise((resolve) => {
    if (typeof requestIdleCallback === 'function') {
      requestIdleCallback(() => resolve())
    } else {
      setTimeout(resolve, FALLBACK_DELAY_MS)
    }
  })
}
