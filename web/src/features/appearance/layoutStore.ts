import { create } from 'zustand'
import { persist } from 'zustand/middleware'

export const THEME_MODES = ['jarvis', 'ops', 'minimal'] as const
export const ACCENT_COLORS = ['amber', 'cyan', 'green', 'purple', 'red'] as const
/** `auto` is light when the system asks for light. */
export const COLOR_SCHEMES = ['dark', 'light', 'auto'] as const
export const DENSITIES = ['comfortable', 'compact'] as const

export const PANEL_SLOTS = ['left', 'centre', 'right'] as const
export type PanelSlot = (typeof PANEL_SLOTS)[number]
export type PanelColumns = Readonly<Record<PanelSlot, readonly string[]>>

export interface Layout {
  readonly mode: (typeof THEME_MODES)[number]
  readonly accent: (typeof ACCENT_COLORS)[number]
  readonly scheme: (typeof COLOR_SCHEMES)[number]
  readonly density: (typeof DENSITIES)[number]
  /** Whether single keys do something; Ctrl-K always does. */
  readonly keys: boolean
  readonly collapsed: Readonly<Record<string, boolean>>
  /** Ids of panels from the top; a panel that stands in neither is where it was made to be. */
  readonly columns: PanelColumns
  /** What a narrow screen shows: `centre` or a panel's id. */
  readonly section: string
}

const untouched = {
  collapsed: {},
  columns: { left: [], centre: [], right: [] },
} as const satisfies Partial<Layout>

const first: Layout = {
  mode: 'jarvis',
  accent: 'amber',
  scheme: 'dark',
  density: 'comfortable',
  keys: true,
  ...untouched,
  section: 'centre',
}

const among = <T>(all: readonly T[], value: unknown, otherwise: T): T =>
  all.find((each) => each === value) ?? otherwise

const names = (value: unknown): readonly string[] =>
  Array.isArray(value) ? value.filter((each) => typeof each === 'string') : []

/** What an older or a newer version of the page stored is taken as far as it makes sense. */
export function parseStoredLayout(stored: unknown): Layout {
  const { mode, accent, scheme, density, keys, collapsed, columns } = (stored ?? {}) as Partial<Layout>
  return {
    ...first,
    mode: among(THEME_MODES, mode, first.mode),
    accent: among(ACCENT_COLORS, accent, first.accent),
    scheme: among(COLOR_SCHEMES, scheme, first.scheme),
    density: among(DENSITIES, density, first.density),
    keys: keys !== false,
    collapsed: Object.fromEntries(Object.entries(collapsed ?? {}).filter(([, value]) => value === true)),
    columns: { left: names(columns?.left), centre: names(columns?.centre), right: names(columns?.right) },
  }
}

export const useLayoutStore = create<Layout>()(
  persist((): Layout => first, {
    name: 'jarvis-layout',
    version: 2,
    migrate: (stored) => stored as Layout,
    merge: parseStoredLayout,
    partialize: ({ section: _, ...kept }) => kept as Layout,
  }),
)

export function togglePanelCollapsed(panel: string): void {
  useLayoutStore.setState(({ collapsed }) => ({ collapsed: { ...collapsed, [panel]: !collapsed[panel] } }))
}

export function resetLayout(): void {
  useLayoutStore.setState(untouched)
}
