interface Store<T> {
  getState(): T
  subscribe(listener: (state: T) => void): () => void
}

/** Resolves to true when the state satisfies `predicate`, or to false when the signal aborts first. */
export function waitForState<T>(
  store: Store<T>,
  predicate: (state: T) => boolean,
  signal?: AbortSignal,
): Promise<boolean> {
  return new Promise((resolve) => {
    if (signal?.aborted) {
      return resolve(false)
    }
    if (predicate(store.getState())) {
      return resolve(true)
    }
    const finish = (satisfied: boolean) => {
      unsubscribe()
      signal?.removeEventListener('abort', onAbort)
      resolve(satisfied)
    }
    const onAbort = () => finish(false)
    const unsubscribe = store.subscribe((state) => predicate(state) && finish(true))
    signal?.addEventListener('abort', onAbort)
  })
}
