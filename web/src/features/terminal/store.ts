import { create } from 'zustand'
import { createJSONStorage, persist } from 'zustand/middleware'
import { randomId } from '../../lib/randomId.ts'

/** These values are stored in the browser. See `terminalStateLabels` for their meaning. */
export type TerminalState = 'opening' | 'open' | 'away' | 'over'

export const terminalStateLabels: Readonly<Record<TerminalState, string>> = {
  opening: 'Connecting',
  open: 'Connected',
  away: 'Reconnecting',
  over: 'Closed',
}

export interface TerminalTab {
  readonly key: string
  readonly cluster: string
  /** `node/NAME`, `guest/VMID`, or `console/VMID` for a text console through Proxmox. */
  readonly target: string
  readonly title: string
  /** Whether the server opened the guest's text console, which it also does for a guest without SSH. */
  readonly usesConsole?: boolean
  readonly state: TerminalState
  /** The server's session ID. Null until the terminal has opened. */
  readonly session: string | null
  /** The last visible size, as columns and rows. */
  readonly size?: readonly [number, number]
  /** Why the terminal closed or failed to open. */
  readonly end: { readonly code: string; readonly message: string } | null
}

interface TerminalStoreState {
  /** The user who opened the terminals. */
  readonly owner: string | null
  readonly all: readonly TerminalTab[]
  /** The keys of the one or two visible terminals. The first is the active tab. */
  readonly shown: readonly string[]
  readonly dock: 'hidden' | 'half' | 'whole'
}

const initialState: TerminalStoreState = { owner: null, all: [], shown: [], dock: 'hidden' }

/** Stored per browser tab, so that terminals resume after a reload. */
export const useTerminalStore = create<TerminalStoreState>()(
  persist((): TerminalStoreState => initialState, {
    name: 'jarvis-terminals',
    storage: createJSONStorage(() => sessionStorage),
    // Closed terminals cannot resume, so an open one becomes visible instead.
    partialize: ({ all, shown, ...rest }) => {
      const resumable = all.filter(({ session, state }) => session !== null && state !== 'over')
      const visible = shown.filter((key) => resumable.some((tab) => tab.key === key))
      return {
        ...rest,
        all: resumable,
        shown: visible.length > 0 ? visible : resumable.slice(-1).map(({ key }) => key),
      }
    },
  }),
)

export function resetTerminalStore(owner: string | null): void {
  useTerminalStore.setState({ ...initialState, owner })
}

export const isConsole = ({ target, usesConsole }: TerminalTab): boolean =>
  target.startsWith('console/') || usesConsole === true

/** The title, numbered if several terminals share it. */
export function terminalDisplayName(all: readonly TerminalTab[], { key, title }: TerminalTab): string {
  const sameTitle = all.filter((tab) => tab.title === title)
  return sameTitle.length === 1 ? title : `${title} (${sameTitle.findIndex((tab) => tab.key === key) + 1})`
}

export function updateTerminal(key: string, change: Partial<TerminalTab>): void {
  useTerminalStore.setState(({ all }) => ({
    all: all.map((tab) => (tab.key === key ? { ...tab, ...change } : tab)),
  }))
}

/** Adds a visible terminal. Its view connects it. */
export function openTerminal(cluster: string, target: string, title: string): void {
  const key = randomId()
  useTerminalStore.setState(({ all, dock }) => ({
    all: [...all, { key, cluster, target, title, state: 'opening', session: null, end: null }],
    shown: [key],
    dock: dock === 'hidden' ? 'half' : dock,
  }))
}

/** Shows an existing terminal for the target, even one that moved to another browser tab, or opens a new one. */
export function focusOrOpenTerminal(cluster: string, target: string, title: string): void {
  const existing = useTerminalStore
    .getState()
    .all.find(
      (tab) =>
        tab.cluster === cluster && tab.target === target && (tab.state !== 'over' || tab.session !== null),
    )
  if (existing) {
    showTerminal(existing.key)
  } else {
    openTerminal(cluster, target, title)
  }
}

export function removeTerminal(key: string): void {
  useTerminalStore.setState(({ all, shown, dock }) => {
    const remaining = all.filter((tab) => tab.key !== key)
    const visible = shown.filter((tab) => tab !== key)
    const last = remaining.at(-1)
    return {
      all: remaining,
      shown: visible.length > 0 || !last ? visible : [last.key],
      dock: last ? dock : 'hidden',
    }
  })
}

export function showTerminal(key: string): void {
  useTerminalStore.setState(({ dock, shown }) => ({
    shown: shown.includes(key) ? shown : [key],
    dock: dock === 'hidden' ? 'half' : dock,
  }))
}

/** Toggles a terminal in the second pane. */
export function splitTerminal(key: string): void {
  useTerminalStore.setState(({ shown: [first = key, second] }) => ({
    shown: key === first || key === second ? [first] : [first, key],
  }))
}

export interface TerminalPreferences {
  /** The font size in pixels. */
  readonly size: number
  /** Screen reader mode, which slows down rendering. */
  readonly spoken: boolean
  readonly commands: readonly string[]
}

export const FONT_SIZE_RANGE = [9, 24] as const

export const useTerminalPreferences = create<TerminalPreferences>()(
  persist(
    (): TerminalPreferences => ({
      size: 13,
      spoken: false,
      commands: [
        'top',
        'df -h',
        'free -h',
        'journalctl -n 50',
        'journalctl -f',
        'pveversion -v',
        'ip -br address',
      ],
    }),
    { name: 'jarvis-terminal-look' },
  ),
)
