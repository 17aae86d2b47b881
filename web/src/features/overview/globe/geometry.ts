import { getCssVariable } from '../../../lib/browser/canvas.ts'

export const FULL_CIRCLE = Math.PI * 2

export const readGlobePalette = () => ({
  accent: getCssVariable('--accent'),
  track: getCssVariable('--track'),
  soft: getCssVariable('--soft'),
  ok: getCssVariable('--ok'),
  warn: getCssVariable('--warn'),
  bad: getCssVariable('--bad'),
  font: getCssVariable('--sans'),
})

export type GlobePalette = Readonly<ReturnType<typeof readGlobePalette>>

/** Leaves room for the ring and the node labels around it. */
export const getGlobeRadius = (width: number, height: number, fontSize: number): number =>
  Math.max(20, Math.min(width / 2 - 32 - 4 * fontSize, height / 2 - 20 - 2 * fontSize))
