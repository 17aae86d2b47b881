/** Milliseconds since the page was asked for, until when all that can wait leaves the machine to what it loads. */
const LOADING = 2_000

/** Calls back when the page has had its time to load, at once if that is over; returns how to stop. */
export function afterPageLoad(done: () => void): () => void {
  const timer = setTimeout(done, Math.max(0, LOADING - performance.now()))
  return () => clearTimeout(timer)
}
