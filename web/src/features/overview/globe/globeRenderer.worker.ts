import { animate } from '../../../lib/browser/animate.ts'
import { drawSphere, type GlobeScene } from './sphere.ts'

/** The first message transfers the canvas. Each later message replaces the scene. */
export type GlobeWorkerMessage =
  | { readonly canvas: OffscreenCanvas }
  | { readonly scene: GlobeScene; readonly paused: boolean }

const RADIANS_PER_SECOND = 0.08
/** With more nodes than this, the frame rate is reduced. */
const LARGE_CLUSTER_NODES = 12

let canvas: OffscreenCanvas | undefined
let rotation = 0.5
let lastFrameTime = 0
let stopAnimation = () => {}

self.onmessage = ({ data }: MessageEvent<GlobeWorkerMessage>) => {
  if ('canvas' in data) {
    canvas = data.canvas
    return
  }
  const { scene, paused } = data
  const paint = () => canvas && drawSphere(canvas, scene, rotation)
  stopAnimation()
  paint()
  if (paused) {
    return
  }
  stopAnimation = animate(scene.sectors.length > LARGE_CLUSTER_NODES ? 4 : 15, (now) => {
    rotation += RADIANS_PER_SECOND * Math.min(0.2, Math.max(0, now - lastFrameTime))
    lastFrameTime = now
    paint()
  })
}
