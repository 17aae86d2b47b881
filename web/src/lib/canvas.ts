type Context = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D

/** More than two dots for a pixel cannot be told apart. */
export const getPixelRatio = (): number => Math.min(globalThis.devicePixelRatio || 1, 2)

/** Clears the canvas of `ctx` and fits it to `width` × `height` pixels of `dots` dots each. */
export function fitContext(ctx: Context, width: number, height: number, dots: number): void {
  const { canvas } = ctx
  const [w, h] = [Math.round(width * dots), Math.round(height * dots)]
  if (canvas.width !== w || canvas.height !== h) {
    canvas.width = w
    canvas.height = h
  }
  ctx.setTransform(dots, 0, 0, dots, 0, 0)
  ctx.clearRect(0, 0, width, height)
}

/** Fits a canvas to its box at the screen's density; null when it has no size yet. */
export function prepareCanvas(
  canvas: HTMLCanvasElement,
): { ctx: CanvasRenderingContext2D; width: number; height: number } | null {
  const { clientWidth: width, clientHeight: height } = canvas
  const ctx = canvas.getContext('2d')
  if (!ctx || width === 0 || height === 0) {
    return null
  }
  fitContext(ctx, width, height, getPixelRatio())
  return { ctx, width, height }
}

/** The value of a token such as `--accent`, so that drawings follow the theme. */
export const getCssVariable = (name: string): string =>
  getComputedStyle(document.documentElement).getPropertyValue(name).trim()

/** Calls back when the element's size changes; returns how to stop. */
export function onResize(element: Element, changed: () => void): () => void {
  const observer = new ResizeObserver(changed)
  observer.observe(element)
  return () => observer.disconnect()
}
