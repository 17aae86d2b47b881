/**
 * Aborts when the first of `signals` aborts. Replaces the built-in function, which iOS lacks before 17.4.
 * One signal must abort eventually, or the listeners are never removed.
 */
export function anySignal(...signals: AbortSignal[]): AbortSignal {
  const controller = new AbortController()
  const abort = () => controller.abort()
  for (const signal of signals) {
    if (signal.aborted) {
      abort()
    } else {
      signal.addEventListener('abort', abort, { signal: controller.signal })
    }
  }
  return controller.signal
}
