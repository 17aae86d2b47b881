import { prepareCanvas } from '../../../lib/browser/canvas.ts'
import { FULL_CIRCLE, type GlobePalette, getGlobeRadius } from './geometry.ts'
import type { NodeSector } from './model.ts'

interface Ring {
  readonly ctx: CanvasRenderingContext2D
  readonly x: number
  readonly y: number
  readonly radius: number
  readonly palette: GlobePalette
  readonly fontSize: number
}

const MAX_LABELS = 12
const CPU_OFFSET = 13
const MEMORY_OFFSET = 20

function drawArc({ ctx, x, y, radius }: Ring, offset: number, start: number, angle: number, color: string) {
  ctx.strokeStyle = color
  ctx.lineWidth = 3.5
  ctx.beginPath()
  ctx.arc(x, y, radius + offset, start, start + angle)
  ctx.stroke()
}

function getUsageColor(fraction: number, { ok, warn, bad }: GlobePalette): string {
  if (fraction >= 0.92) {
    return bad
  }
  return fraction >= 0.8 ? warn : ok
}

function drawSector(ring: Ring, { state, cpu, memory }: NodeSector, start: number, angle: number) {
  const { ctx, palette } = ring
  const trackColor = { online: palette.track, down: palette.bad, unknown: palette.soft }[state]
  for (const [offset, fraction] of [
    [CPU_OFFSET, cpu],
    [MEMORY_OFFSET, memory],
  ] as const) {
    ctx.setLineDash(state === 'online' ? [] : [4, 4])
    drawArc(ring, offset, start, angle, trackColor)
    if (state === 'online' && fraction !== null) {
      ctx.globalAlpha = 0.75
      drawArc(ring, offset, start, angle * Math.min(1, fraction), getUsageColor(fraction, palette))
      ctx.globalAlpha = 1
    }
  }
}

function getTextAlign(cosine: number): CanvasTextAlign {
  if (Math.abs(cosine) < 0.25) {
    return 'center'
  }
  return cosine > 0 ? 'left' : 'right'
}

function drawLabel({ ctx, x, y, radius, palette, fontSize }: Ring, sector: NodeSector, angle: number) {
  const cosine = Math.cos(angle)
  ctx.fillStyle = sector.hasProblem ? palette.bad : palette.soft
  ctx.font = `${sector.hasProblem ? 600 : 400} ${fontSize}px ${palette.font}`
  ctx.textBaseline = 'middle'
  ctx.textAlign = getTextAlign(cosine)
  ctx.fillText(
    sector.name,
    x + cosine * (radius + 19 + fontSize),
    y + Math.sin(angle) * (radius + 21 + fontSize),
  )
}

/** Draws the nodes around the globe, clockwise from the top. */
export function drawRing(
  canvas: HTMLCanvasElement,
  sectors: readonly NodeSector[],
  palette: GlobePalette,
): void {
  const prepared = prepareCanvas(canvas)
  if (!prepared) {
    return
  }
  const { ctx, width, height } = prepared
  const fontSize = Number.parseFloat(getComputedStyle(canvas).fontSize)
  const ring = {
    ctx,
    x: width / 2,
    y: height / 2,
    radius: getGlobeRadius(width, height, fontSize),
    palette,
    fontSize,
  }
  const sectorAngle = FULL_CIRCLE / sectors.length
  const gap = Math.min(0.09, sectorAngle * 0.2)
  for (const [index, sector] of sectors.entries()) {
    const start = -Math.PI / 2 + index * sectorAngle
    drawSector(ring, sector, start + gap / 2, sectorAngle - gap)
    if (sectors.length <= MAX_LABELS) {
      drawLabel(ring, sector, start + sectorAngle / 2)
    }
  }
}
