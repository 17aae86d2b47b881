import { getCssVariable, prepareCanvas } from '../../../lib/browser/canvas.ts'

export interface HeatMapCell {
  readonly title: string
  readonly href: string
  readonly status: string
  /** From 0 to 1, or null if unknown. */
  readonly usage: number | null
}

export interface HeatMapGroup {
  readonly name: string
  readonly cells: readonly HeatMapCell[]
}

interface HeatMapBox {
  readonly cell: HeatMapCell
  readonly x: number
  readonly y: number
}

export interface HeatMapLayout {
  readonly cellSize: number
  readonly height: number
  readonly boxes: readonly HeatMapBox[]
  readonly labels: readonly { readonly name: string; readonly y: number }[]
}

const LABEL_WIDTH = 80
const GROUP_GAP = 6
const MIN_CELL_SIZE = 5
const MAX_CELL_SIZE = 32
const MAX_LABELS = 12
const WARNING_THRESHOLD = 0.8
const CRITICAL_THRESHOLD = 0.92

/** Stacks the groups as rows of cells, with the largest cell size that fits `targetHeight`. */
export function layoutHeatMap(
  groups: readonly HeatMapGroup[],
  width: number,
  targetHeight: number,
): HeatMapLayout {
  const labelled = groups.length <= MAX_LABELS
  const left = labelled ? LABEL_WIDTH : 0
  const sections = labelled ? groups : [{ name: '', cells: groups.flatMap((group) => group.cells) }]
  const countColumns = (size: number) => Math.max(1, Math.floor((width - left) / size))
  const getHeight = ({ cells }: HeatMapGroup, size: number) =>
    Math.max(1, Math.ceil(cells.length / countColumns(size))) * size + GROUP_GAP
  const getTotalHeight = (size: number) =>
    sections.reduce((total, section) => total + getHeight(section, size), 0)

  let cellSize = MAX_CELL_SIZE
  while (cellSize > MIN_CELL_SIZE && getTotalHeight(cellSize) > targetHeight) {
    cellSize--
  }
  const columns = countColumns(cellSize)
  const boxes: HeatMapBox[] = []
  const labels: { name: string; y: number }[] = []
  let y = 0
  for (const section of sections) {
    labels.push({ name: section.name, y: y + cellSize / 2 })
    for (const [index, cell] of section.cells.entries()) {
      boxes.push({
        cell,
        x: left + (index % columns) * cellSize,
        y: y + Math.floor(index / columns) * cellSize,
      })
    }
    y += getHeight(section, cellSize)
  }
  return { cellSize, height: Math.max(cellSize, y - GROUP_GAP), boxes, labels }
}

function getTone(usage: number) {
  if (usage >= CRITICAL_THRESHOLD) {
    return 'bad'
  }
  return usage >= WARNING_THRESHOLD ? 'warn' : 'ok'
}

export function drawHeatMap(
  canvas: HTMLCanvasElement,
  layout: HeatMapLayout,
  hoveredHref: string | null,
): void {
  const ctx = prepareCanvas(canvas)?.ctx
  if (!ctx) {
    return
  }
  const colors = {
    ok: getCssVariable('--ok'),
    warn: getCssVariable('--warn'),
    bad: getCssVariable('--bad'),
    soft: getCssVariable('--soft'),
    track: getCssVariable('--track'),
    text: getCssVariable('--text'),
  }
  ctx.font = `12px ${getCssVariable('--sans')}`
  ctx.textBaseline = 'middle'
  ctx.fillStyle = colors.soft
  for (const { name, y } of layout.labels) {
    ctx.fillText(name, 0, y, LABEL_WIDTH - 10)
  }
  const side = layout.cellSize - (layout.cellSize > 8 ? 3 : 1)
  for (const { cell, x, y } of layout.boxes) {
    ctx.fillStyle = colors.track
    ctx.fillRect(x, y, side, side)
    if (cell.status === 'running' && cell.usage !== null) {
      ctx.globalAlpha = 0.22 + 0.78 * Math.min(1, cell.usage)
      ctx.fillStyle = colors[getTone(cell.usage)]
      ctx.fillRect(x, y, side, side)
      ctx.globalAlpha = 1
    } else if (cell.status !== 'stopped') {
      ctx.strokeStyle = colors.warn
      ctx.lineWidth = 1
      ctx.strokeRect(x + 0.5, y + 0.5, side - 1, side - 1)
    }
    if (cell.href === hoveredHref) {
      ctx.strokeStyle = colors.text
      ctx.lineWidth = 2
      ctx.strokeRect(x - 1, y - 1, side + 2, side + 2)
    }
  }
}

export const findCellAt = (
  { boxes, cellSize }: HeatMapLayout,
  x: number,
  y: number,
): HeatMapCell | undefined =>
  boxes.find((box) => x >= box.x && x < box.x + cellSize && y >= box.y && y < box.y + cellSize)?.cell
