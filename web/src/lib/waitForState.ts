interface Store<T> {
  getState(): T
  subscribe(listener: (state: T) => void): () => void
}

/** Waits until it holds; false when the signal fires first. */
export function waitForState<T>(
  store: Store<T>,
  holds: (state: T) => boolean,
  signal?: AbortSignal,
): Promise<boolean> {
  return new Promise((resolve) => {
    if (signal?.aborted) {
      return resolve(false)
    }
    if (holds(store.getState())) {
      return resolve(true)
    }
    const over = (held: boolean) => {
      end()
      signal?.removeEventListener('abort', gone)
      resolve(held)
    }
    const gone = () => over(false)
    const end = store.subscribe((state) => holds(state) && over(true))
    signal?.addEventListener('abort', gone)
  })
}
