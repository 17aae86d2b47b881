/** A hidden page paints nothing: it goes on after as many milliseconds. */
const HIDDEN = 500

/** Calls back once, after the page has painted what it has now; returns how to stop. */
export function afterPaint(done: () => void): () => void {
  let timer = setTimeout(done, HIDDEN)
  const frame = requestAnimationFrame(() => {
    clearTimeout(timer)
    timer = setTimeout(done)
  })
  return () => {
    clearTimeout(timer)
    cancelAnimationFrame(frame)
  }
}
