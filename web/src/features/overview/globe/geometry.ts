import { getCssVariable } from '../../../lib/canvas.ts'

export const FULL_CIRCLE = Math.PI * 2

export interface GlobePalette {
  readonly accent: string
  readonly track: string
  readonly soft: string
  readonly red: string
  readonly orange: string
  readonly mono: string
}

export const readGlobePalette = (): GlobePalette => ({
  accent: getCssVariable('--accent'),
  track: getCssVariable('--track'),
  soft: getCssVariable('--soft'),
  red: getCssVariable('--red'),
  orange: getCssVariable('--orange'),
  mono: getCssVariable('--mono'),
})

/** Leaves room for the ring and, `size` pixels high, the names around it. */
export const getGlobeRadius = (width: number, height: number, size: number): number =>
  Math.max(20, Math.min(width / 2 - 32 - 4 * size, height / 2 - 20 - 2 * size))
