import { create } from 'zustand'
import { persist } from 'zustand/middleware'

export const THEME_MODES = ['jarvis', 'ops', 'minimal'] as const
export const ACCENT_COLORS = ['cyan', 'amber', 'green', 'purple', 'red'] as const
/** `auto` follows the operating system. */
export const COLOR_SCHEMES = ['dark', 'light', 'auto'] as const
export const DENSITIES = ['comfortable', 'compact'] as const

/** Stored in the browser under these names. public/look.js reads them too. */
export interface Layout {
  readonly mode: (typeof THEME_MODES)[number]
  readonly accent: (typeof ACCENT_COLORS)[number]
  readonly scheme: (typeof COLOR_SCHEMES)[number]
  readonly density: (typeof DENSITIES)[number]
  /** Whether single-key shortcuts are enabled. Ctrl+K always works. */
  readonly keys: boolean
}

const DEFAULT_LAYOUT: Layout = {
  mode: 'jarvis',
  accent: 'cyan',
  scheme: 'dark',
  density: 'comfortable',
  keys: true,
}

const parseOption = <T>(options: readonly T[], value: unknown, fallback: T): T =>
  options.find((option) => option === value) ?? fallback

/** Reads settings that any version has stored. Unknown values fall back to their defaults. */
export function parseStoredLayout(stored: unknown): Layout {
  const { mode, accent, scheme, density, keys } = (stored ?? {}) as Partial<Layout>
  return {
    mode: parseOption(THEME_MODES, mode, DEFAULT_LAYOUT.mode),
    accent: parseOption(ACCENT_COLORS, accent, DEFAULT_LAYOUT.accent),
    scheme: parseOption(COLOR_SCHEMES, scheme, DEFAULT_LAYOUT.scheme),
    density: parseOption(DENSITIES, density, DEFAULT_LAYOUT.density),
    keys: keys !== false,
  }
}

export const useLayoutStore = create<Layout>()(
  persist(() => DEFAULT_LAYOUT, {
    name: 'jarvis-layout',
    version: 2,
    migrate: parseStoredLayout,
    merge: parseStoredLayout,
  }),
)
