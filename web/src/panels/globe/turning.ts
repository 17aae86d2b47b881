import { density } from '../../lib/canvas.ts'
import { loaded } from '../../lib/loaded.ts'
import { type Palette, radius } from './geometry.ts'
import type { Sector } from './model.ts'
import type { Told } from './turning.worker.ts'

export interface Turning {
  show(list: readonly Sector[], palette: Palette, still: boolean): void
  stop(): void
}

/**
 * Puts a turning globe behind `ring`. It is drawn outside the page's own thread, which would else lay out and paint
 * several times a second for it.
 */
export function turn(ring: HTMLCanvasElement): Turning | null {
  const canvas = document.createElement('canvas')
  if (!('transferControlToOffscreen' in canvas)) {
    return null
  }
  canvas.setAttribute('aria-hidden', 'true')
  let [worker, shown]: [Worker | null, Told | null] = [null, null]
  const begin = () => {
    ring.before(canvas)
    worker = new Worker(new URL('./turning.worker.ts', import.meta.url), { type: 'module' })
    const offscreen = canvas.transferControlToOffscreen()
    worker.postMessage({ canvas: offscreen } satisfies Told, [offscreen])
    if (shown) {
      worker.postMessage(shown)
    }
  }
  const cancel = loaded(begin)
  return {
    show: (list, palette, still) => {
      const { clientWidth: width, clientHeight: height } = ring
      if (width === 0 || height === 0) {
        return
      }
      const room = radius(width, height, Number.parseFloat(getComputedStyle(ring).fontSize))
      shown = { scene: { list, palette, width, height, density: density(), radius: room }, still }
      worker?.postMessage(shown)
    },
    stop: () => {
      cancel()
      worker?.terminate()
      canvas.remove()
    },
  }
}
