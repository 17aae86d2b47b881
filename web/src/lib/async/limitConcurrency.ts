/** Returns a function that runs at most `limit` tasks at once, in the order in which they were passed. */
export function limitConcurrency(limit: number) {
  const waiting: (() => void)[] = []
  let running = 0
  /** A task whose signal aborts while it waits is not started. */
  return async <T>(task: () => Promise<T>, signal?: AbortSignal): Promise<T> => {
    if (running < limit) {
      running++
    } else {
      await new Promise<void>((resolve) => waiting.push(resolve))
    }
    try {
      signal?.throwIfAborted()
      return await task()
    } finally {
      const next = waiting.shift()
      if (next) {
        next()
      } else {
        running--
      }
    }
  }
}
