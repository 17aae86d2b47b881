/** Background work waits until this long after the start of the page load. */
const PAGE_LOAD_MS = 2_000

/** Runs `callback` once the page has had time to load. Returns a function that cancels it. */
export function afterPageLoad(callback: () => void): () => void {
  const timer = setTimeout(callback, Math.max(0, PAGE_LOAD_MS - performance.now()))
  return () => clearTimeout(timer)
}
