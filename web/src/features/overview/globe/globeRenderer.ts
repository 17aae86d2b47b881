import { getPixelRatio } from '../../../lib/canvas.ts'
import { afterPageLoad } from '../../../lib/afterPageLoad.ts'
import { type GlobePalette, getGlobeRadius } from './geometry.ts'
import type { NodeSector } from './model.ts'
import type { GlobeWorkerMessage } from './globeRenderer.worker.ts'

export interface GlobeRenderer {
  show(list: readonly NodeSector[], palette: GlobePalette, still: boolean): void
  stop(): void
}

/**
 * Puts a turning globe behind `ring`. It is drawn outside the page's own thread, which would else lay out and paint
 * several times a second for it.
 */
export function createGlobeRenderer(ring: HTMLCanvasElement): GlobeRenderer | null {
  const canvas = document.createElement('canvas')
  if (!('transferControlToOffscreen' in canvas)) {
    return null
  }
  canvas.setAttribute('aria-hidden', 'true')
  let [worker, shown]: [Worker | null, GlobeWorkerMessage | null] = [null, null]
  const begin = () => {
    ring.before(canvas)
    worker = new Worker(new URL('./globeRenderer.worker.ts', import.meta.url), { type: 'module' })
    const offscreen = canvas.transferControlToOffscreen()
    worker.postMessage({ canvas: offscreen } satisfies GlobeWorkerMessage, [offscreen])
    if (shown) {
      worker.postMessage(shown)
    }
  }
  const cancel = afterPageLoad(begin)
  return {
    show: (list, palette, still) => {
      const { clientWidth: width, clientHeight: height } = ring
      if (width === 0 || height === 0) {
        return
      }
      const room = getGlobeRadius(width, height, Number.parseFloat(getComputedStyle(ring).fontSize))
      shown = { scene: { list, palette, width, height, density: getPixelRatio(), radius: room }, still }
      worker?.postMessage(shown)
    },
    stop: () => {
      cancel()
      worker?.terminate()
      canvas.remove()
    },
  }
}
