type Context = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D

/** Capped at 2, because a higher resolution is not visibly sharper. */
export const getPixelRatio = (): number => Math.min(globalThis.devicePixelRatio || 1, 2)

/** Clears the canvas and sizes it to `width` × `height` CSS pixels. */
export function fitContext(ctx: Context, width: number, height: number, pixelRatio: number): void {
  const { canvas } = ctx
  const [bitmapWidth, bitmapHeight] = [Math.round(width * pixelRatio), Math.round(height * pixelRatio)]
  if (canvas.width !== bitmapWidth || canvas.height !== bitmapHeight) {
    canvas.width = bitmapWidth
    canvas.height = bitmapHeight
  }
  ctx.setTransform(pixelRatio, 0, 0, pixelRatio, 0, 0)
  ctx.clearRect(0, 0, width, height)
}

/** Sizes a canvas to its element. Returns null while the element has no size. */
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

/** Reads a theme token such as `--accent`. */
export const getCssVariable = (name: string): string =>
  getComputedStyle(document.documentElement).getPropertyValue(name).trim()

/** Calls `callback` when the element is resized. Returns a function that stops observing. */
export function onResize(element: Element, callback: () => void): () => void {
  const observer = new ResizeObserver(callback)
  observer.observe(element)
  return () => observer.disconnect()
}
