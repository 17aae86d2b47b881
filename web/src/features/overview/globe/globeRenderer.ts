import { afterPageLoad } from '../../../lib/async/afterPageLoad.ts'
import { getPixelRatio } from '../../../lib/browser/canvas.ts'
import { type GlobePalette, getGlobeRadius } from './geometry.ts'
import type { GlobeWorkerMessage } from './globeRenderer.worker.ts'
import type { NodeSector } from './model.ts'

export interface GlobeRenderer {
  show(sectors: readonly NodeSector[], palette: GlobePalette, paused: boolean): void
  stop(): void
}

/**
 * Adds a rotating globe behind `ring`. A worker draws it, so that the main thread does not lay out and paint for each
 * frame.
 */
export function createGlobeRenderer(ring: HTMLCanvasElement): GlobeRenderer | null {
  const canvas = document.createElement('canvas')
  if (!('transferControlToOffscreen' in canvas)) {
    return null
  }
  canvas.setAttribute('aria-hidden', 'true')
  let worker: Worker | null = null
  let latestScene: GlobeWorkerMessage | null = null
  const start = () => {
    ring.before(canvas)
    worker = new Worker(new URL('./globeRenderer.worker.ts', import.meta.url), { type: 'module' })
    const offscreen = canvas.transferControlToOffscreen()
    worker.postMessage({ canvas: offscreen } satisfies GlobeWorkerMessage, [offscreen])
    if (latestScene) {
      worker.postMessage(latestScene)
    }
  }
  const cancel = afterPageLoad(start)
  return {
    show: (sectors, palette, paused) => {
      const { clientWidth: width, clientHeight: height } = ring
      if (width === 0 || height === 0) {
        return
      }
      const radius = getGlobeRadius(width, height, Number.parseFloat(getComputedStyle(ring).fontSize))
      latestScene = {
        scene: { sectors, palette, width, height, pixelRatio: getPixelRatio(), radius },
        paused,
      }
      worker?.postMessage(latestScene)
    },
    stop: () => {
      cancel()
      worker?.terminate()
      canvas.remove()
    },
  }
}
