import { animate } from '../../../lib/animate.ts'
import { drawSphere, type GlobeScene } from './sphere.ts'

/** First the canvas, once; then what to draw on it, whenever that changes. */
export type GlobeWorkerMessage = { readonly canvas: OffscreenCanvas } | { readonly scene: GlobeScene; readonly still: boolean }

const RADIANS_PER_SECOND = 0.08
/** Nodes; with more, the spots are many and drawn less often. */
const FEW = 12

let canvas: OffscreenCanvas | undefined
let turn = 0.5
let last = 0
let stop = () => {}

self.onmessage = ({ data }: MessageEvent<GlobeWorkerMessage>) => {
  if ('canvas' in data) {
    canvas = data.canvas
    return
  }
  const { scene, still } = data
  const paint = () => canvas && drawSphere(canvas, scene, turn)
  stop()
  paint()
  if (still) {
    return
  }
  stop = animate(scene.list.length > FEW ? 4 : 15, (now) => {
    turn += RADIANS_PER_SECOND * Math.min(0.2, Math.max(0, now - last))
    last = now
    paint()
  })
}
