/**
 * Calls `onFrame` about `framesPerSecond` times a second while the page is visible. Returns a function that stops it.
 * A timer runs between frames, because requesting every display frame makes the browser repaint needlessly.
 */
export function animate(framesPerSecond: number, onFrame: (seconds: number) => void): () => void {
  const intervalMs = 1_000 / framesPerSecond
  let timer = 0
  let frameRequest = requestAnimationFrame(tick)
  function tick(now: number) {
    onFrame(now / 1_000)
    timer = self.setTimeout(() => {
      frameRequest = requestAnimationFrame(tick)
    }, intervalMs - 4)
  }
  return () => {
    clearTimeout(timer)
    cancelAnimationFrame(frameRequest)
  }
}

export const prefersReducedMotion = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches
