/** Calls `callback` before the next paint. Returns a function that cancels the call. */
export function onNextFrame(callback: () => void): () => void {
  const frame = requestAnimationFrame(callback)
  return () => cancelAnimationFrame(frame)
}
