import { prepareCanvas } from '../../../lib/canvas.ts'
import { type GlobePalette, getGlobeRadius, FULL_CIRCLE } from './geometry.ts'
import type { NodeSector } from './model.ts'

interface Place {
  readonly ctx: CanvasRenderingContext2D
  readonly x: number
  readonly y: number
  readonly radius: number
  readonly palette: GlobePalette
  /** Of the names, in pixels. */
  readonly size: number
}

function arc(place: Place, radius: number, from: number, to: number, colour: string, width: number) {
  const { ctx } = place
  ctx.strokeStyle = colour
  ctx.lineWidth = width
  ctx.beginPath()
  ctx.arc(place.x, place.y, radius, from, to)
  ctx.stroke()
}

const heat = (fraction: number, { accent, orange, red }: GlobePalette) => {
  if (fraction > 0.92) {
    return red
  }
  return fraction > 0.8 ? orange : accent
}

function ring(place: Place, list: readonly NodeSector[]) {
  const width = FULL_CIRCLE / list.length
  const gap = Math.min(0.09, width * 0.2)
  for (const [i, sector] of list.entries()) {
    const from = -Math.PI / 2 + i * width + gap / 2
    const span = width - gap
    ringPart(place, sector, from, span)
    if (list.length <= 12) {
      name(place, sector, from + span / 2)
    }
  }
  place.ctx.globalAlpha = 1
}

function ringPart(place: Place, { state, cpu, memory }: NodeSector, from: number, span: number) {
  const { ctx, palette, radius } = place
  const base = { online: palette.track, offline: palette.red, unknown: palette.orange }[state]
  ctx.globalAlpha = 1
  ctx.setLineDash(state === 'online' ? [] : [4, 4])
  arc(place, radius + 13, from, from + span, base, 4)
  arc(place, radius + 20, from, from + span, base, 3)
  ctx.setLineDash([])
  if (state !== 'online') {
    return
  }
  if (cpu !== null) {
    arc(place, radius + 13, from, from + span * cpu, heat(cpu, palette), 4)
  }
  ctx.globalAlpha = 0.55
  if (memory !== null) {
    arc(place, radius + 20, from, from + span * memory, heat(memory, palette), 3)
  }
}

function name({ ctx, x, y, radius, palette, size }: Place, sector: NodeSector, angle: number) {
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)]
  ctx.globalAlpha = 1
  ctx.fillStyle = sector.state === 'offline' ? palette.red : palette.soft
  ctx.font = `${size}px ${palette.mono}`
  ctx.textBaseline = 'middle'
  ctx.textAlign = Math.abs(cos) < 0.25 ? 'center' : cos > 0 ? 'left' : 'right'
  ctx.fillText(sector.name, x + cos * (radius + 19 + size), y + sin * (radius + 21 + size))
}

/** Draws the nodes around the globe, `list` in a circle from the top. */
export function drawRing(canvas: HTMLCanvasElement, list: readonly NodeSector[], palette: GlobePalette): void {
  const fitted = prepareCanvas(canvas)
  if (!fitted) {
    return
  }
  const { ctx, width, height } = fitted
  const size = Number.parseFloat(getComputedStyle(canvas).fontSize)
  const [x, y] = [width / 2, height / 2]
  ring({ ctx, x, y, radius: getGlobeRadius(width, height, size), palette, size }, list)
}
