import { fitContext } from '../../../lib/canvas.ts'
import { type GlobePalette, FULL_CIRCLE } from './geometry.ts'
import type { NodeSector, GuestPoint } from './model.ts'

const TILT = 0.38
const FEW = 200

/** All that is drawn but the turn. */
export interface GlobeScene {
  readonly list: readonly NodeSector[]
  readonly palette: GlobePalette
  readonly width: number
  readonly height: number
  readonly density: number
  readonly radius: number
}

interface Globe extends Pick<GlobeScene, 'palette' | 'radius'> {
  readonly ctx: OffscreenCanvasRenderingContext2D
  readonly x: number
  readonly y: number
  readonly turn: number
}

/** Where a place on the globe lands on screen; depth 1 is nearest. */
function project({ x, y, radius, turn }: Globe, longitude: number, latitude: number) {
  const around = longitude + turn
  const out = Math.cos(latitude)
  const [px, py, pz] = [out * Math.sin(around), Math.sin(latitude), out * Math.cos(around)]
  const depth = pz * Math.cos(TILT) - py * Math.sin(TILT)
  return { x: x + px * radius, y: y - (py * Math.cos(TILT) + pz * Math.sin(TILT)) * radius, depth }
}

function lattice(globe: Globe) {
  const { ctx, palette } = globe
  ctx.lineWidth = 1
  ctx.strokeStyle = palette.accent
  const trace = (points: (step: number) => readonly [number, number]) => {
    let pen = false
    ctx.beginPath()
    for (let step = 0; step <= 48; step++) {
      const [longitude, latitude] = points(step / 48)
      const at = project(globe, longitude, latitude)
      if (at.depth > 0) {
        ctx[pen ? 'lineTo' : 'moveTo'](at.x, at.y)
      }
      pen = at.depth > 0
    }
    ctx.stroke()
  }
  ctx.globalAlpha = 0.13
  for (let i = 0; i < 12; i++) {
    trace((t) => [(i * FULL_CIRCLE) / 12, (t - 0.5) * Math.PI])
  }
  for (let i = -2; i <= 2; i++) {
    trace((t) => [t * FULL_CIRCLE, i * 0.5])
  }
  ctx.globalAlpha = 1
}

const colourOf = (spot: GuestPoint, { accent, soft, red, orange }: GlobePalette) => {
  if (spot.state === 'unknown') {
    return orange
  }
  if (spot.state === 'still') {
    return soft
  }
  return spot.load !== null && spot.load > 0.9 ? red : accent
}

function drawSpot(globe: Globe, spot: GuestPoint, few: boolean) {
  const { ctx, palette } = globe
  const at = project(globe, spot.longitude, spot.latitude)
  const near = (at.depth + 1) / 2
  const strength = spot.state === 'still' ? 0.45 : 1
  ctx.fillStyle = colourOf(spot, palette)
  ctx.globalAlpha = (0.08 + 0.92 * near * near) * strength
  if (!few) {
    const size = 1 + near * 1.4
    ctx.fillRect(at.x - size / 2, at.y - size / 2, size, size)
    return
  }
  const size = 1.2 + near * (1.6 + 3 * Math.sqrt(spot.load ?? 0))
  ctx.beginPath()
  ctx.arc(at.x, at.y, size, 0, FULL_CIRCLE)
  ctx.fill()
  if (spot.state !== 'running' || at.depth < 0) {
    return
  }
  ctx.globalAlpha = 0.13 * near
  ctx.beginPath()
  ctx.arc(at.x, at.y, size * 2.8, 0, FULL_CIRCLE)
  ctx.fill()
}

function threads(globe: Globe, list: readonly NodeSector[]) {
  const { ctx, palette } = globe
  ctx.strokeStyle = palette.accent
  ctx.lineWidth = 1
  for (const [i, sector] of list.entries()) {
    const hub = project(globe, (i * FULL_CIRCLE) / list.length, 0)
    for (const spot of sector.spots) {
      const at = project(globe, spot.longitude, spot.latitude)
      if (spot.state !== 'running' || at.depth < 0 || hub.depth < 0) {
        continue
      }
      ctx.globalAlpha = 0.28 * Math.min(at.depth, hub.depth)
      ctx.beginPath()
      ctx.moveTo(hub.x, hub.y)
      ctx.lineTo(at.x, at.y)
      ctx.stroke()
    }
  }
}

export function drawSphere(canvas: OffscreenCanvas, scene: GlobeScene, turn: number): void {
  const { list, palette, width, height, density, radius } = scene
  const ctx = canvas.getContext('2d')
  if (!ctx) {
    return
  }
  fitContext(ctx, width, height, density)
  const globe: Globe = { ctx, x: width / 2, y: height / 2, radius, turn, palette }
  lattice(globe)
  const few = list.reduce((sum, sector) => sum + sector.spots.length, 0) <= FEW
  if (few) {
    threads(globe, list)
  }
  for (const sector of list) {
    for (const spot of sector.spots) {
      drawSpot(globe, spot, few)
    }
  }
  ctx.globalAlpha = 1
}
