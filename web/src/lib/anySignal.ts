/** Fires with the first of them. Browsers have this by themselves, iPhones only from iOS 17.4 on. One of them has to fire in the end. */
export function anySignal(...signals: AbortSignal[]): AbortSignal {
  const first = new AbortController()
  const fire = () => first.abort()
  for (const signal of signals) {
    if (signal.aborted) {
      fire()
    } else {
      signal.addEventListener('abort', fire, { signal: first.signal })
    }
  }
  return first.signal
}
