import { fitContext } from '../../../lib/browser/canvas.ts'
import { FULL_CIRCLE, type GlobePalette } from './geometry.ts'
import type { GuestPoint, NodeSector } from './model.ts'

const TILT = 0.38
const MAX_DETAILED_POINTS = 200

/** Everything needed to draw a frame, except the rotation. */
export interface GlobeScene {
  readonly sectors: readonly NodeSector[]
  readonly palette: GlobePalette
  readonly width: number
  readonly height: number
  readonly pixelRatio: number
  readonly radius: number
}

interface Globe extends Pick<GlobeScene, 'palette' | 'radius'> {
  readonly ctx: OffscreenCanvasRenderingContext2D
  readonly x: number
  readonly y: number
  readonly rotation: number
}

/** Projects a point onto the canvas. Depth is 1 at the front and -1 at the back. */
function project({ x, y, radius, rotation }: Globe, longitude: number, latitude: number) {
  const angle = longitude + rotation
  const circleRadius = Math.cos(latitude)
  const [px, py, pz] = [circleRadius * Math.sin(angle), Math.sin(latitude), circleRadius * Math.cos(angle)]
  const depth = pz * Math.cos(TILT) - py * Math.sin(TILT)
  return { x: x + px * radius, y: y - (py * Math.cos(TILT) + pz * Math.sin(TILT)) * radius, depth }
}

function drawGrid(globe: Globe) {
  const { ctx, palette } = globe
  ctx.lineWidth = 1
  ctx.strokeStyle = palette.accent
  const drawLine = (getCoordinates: (step: number) => readonly [number, number]) => {
    let previousVisible = false
    ctx.beginPath()
    for (let step = 0; step <= 48; step++) {
      const [longitude, latitude] = getCoordinates(step / 48)
      const position = project(globe, longitude, latitude)
      if (position.depth > 0) {
        ctx[previousVisible ? 'lineTo' : 'moveTo'](position.x, position.y)
      }
      previousVisible = position.depth > 0
    }
    ctx.stroke()
  }
  ctx.globalAlpha = 0.13
  for (let i = 0; i < 12; i++) {
    drawLine((t) => [(i * FULL_CIRCLE) / 12, (t - 0.5) * Math.PI])
  }
  for (let i = -2; i <= 2; i++) {
    drawLine((t) => [t * FULL_CIRCLE, i * 0.5])
  }
  ctx.globalAlpha = 1
}

function drawPoint(globe: Globe, point: GuestPoint, detailed: boolean) {
  const { ctx, palette } = globe
  const { x, y, depth } = project(globe, point.longitude, point.latitude)
  const nearness = (depth + 1) / 2
  const isProblem = point.state === 'problem'
  const colors = {
    running: palette.accent,
    stopped: palette.soft,
    unknown: palette.soft,
    problem: palette.bad,
  }
  const opacity = (0.08 + 0.92 * nearness * nearness) * (point.state === 'stopped' ? 0.45 : 1)
  ctx.fillStyle = colors[point.state]
  // Problems stay visible on the far side.
  ctx.globalAlpha = isProblem ? Math.max(0.7, opacity) : opacity
  if (!detailed) {
    const side = isProblem ? 3 : 1 + nearness * 1.4
    ctx.fillRect(x - side / 2, y - side / 2, side, side)
    return
  }
  const radius = isProblem ? 3 + nearness * 1.5 : 1.2 + nearness * (1.6 + 3 * Math.sqrt(point.load ?? 0))
  ctx.beginPath()
  ctx.arc(x, y, radius, 0, FULL_CIRCLE)
  ctx.fill()
  if (isProblem || (point.state === 'running' && depth >= 0)) {
    ctx.globalAlpha = isProblem ? 0.22 : 0.13 * nearness
    ctx.beginPath()
    ctx.arc(x, y, radius * 2.6, 0, FULL_CIRCLE)
    ctx.fill()
  }
}

function drawConnections(globe: Globe, sectors: readonly NodeSector[]) {
  const { ctx, palette } = globe
  ctx.strokeStyle = palette.accent
  ctx.lineWidth = 1
  for (const [i, sector] of sectors.entries()) {
    const center = project(globe, (i * FULL_CIRCLE) / sectors.length, 0)
    for (const point of sector.points) {
      const position = project(globe, point.longitude, point.latitude)
      if (point.state !== 'running' || position.depth < 0 || center.depth < 0) {
        continue
      }
      ctx.globalAlpha = 0.28 * Math.min(position.depth, center.depth)
      ctx.beginPath()
      ctx.moveTo(center.x, center.y)
      ctx.lineTo(position.x, position.y)
      ctx.stroke()
    }
  }
}

export function drawSphere(canvas: OffscreenCanvas, scene: GlobeScene, rotation: number): void {
  const { sectors, palette, width, height, pixelRatio, radius } = scene
  const ctx = canvas.getContext('2d')
  if (!ctx) {
    return
  }
  fitContext(ctx, width, height, pixelRatio)
  const globe: Globe = { ctx, x: width / 2, y: height / 2, radius, rotation, palette }
  drawGrid(globe)
  const detailed = sectors.reduce((sum, sector) => sum + sector.points.length, 0) <= MAX_DETAILED_POINTS
  if (detailed) {
    drawConnections(globe, sectors)
  }
  for (const sector of sectors) {
    for (const point of sector.points) {
      drawPoint(globe, point, detailed)
    }
  }
  ctx.globalAlpha = 1
}
