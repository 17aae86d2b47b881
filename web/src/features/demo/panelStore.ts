import { create } from 'zustand'
import { persist } from 'zustand/middleware'

interface PanelState {
  readonly isCollapsed: boolean
  /** The ID of the scene whose progress is shown. */
  readonly selected: string | null
}

function parseStored(stored: unknown): PanelState {
  const { isCollapsed, selected } = (stored ?? {}) as Partial<PanelState>
  return { isCollapsed: isCollapsed === true, selected: typeof selected === 'string' ? selected : null }
}

/** The state of the Try it panel, which the browser remembers. */
export const usePanelStore = create<PanelState>()(
  persist(() => parseStored(undefined), { name: 'jarvis-try-it', merge: parseStored }),
)
