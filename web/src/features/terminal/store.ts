import { create } from 'zustand'
import { createJSONStorage, persist } from 'zustand/middleware'
import { randomId } from '../../lib/randomId.ts'

/** Being opened, open, cut off and tried again, or over. */
export type TerminalState = 'opening' | 'open' | 'away' | 'over'

export interface TerminalTab {
  readonly key: string
  readonly cluster: string
  /** `node/NAME`, `guest/VMID`, or `console/VMID` for that in Proxmox. */
  readonly target: string
  readonly title: string
  readonly state: TerminalState
  /** Under which the server knows it; null before it is open. */
  readonly session: string | null
  /** Columns and rows when it was last in sight; absent before. */
  readonly size?: readonly [number, number]
  /** How it ended, or why it did not open. */
  readonly end: { readonly code: string; readonly words: string } | null
}

interface Terminals {
  /** Whose they are. */
  readonly owner: string | null
  readonly all: readonly TerminalTab[]
  /** Those side by side, one or two; the first is the one of the tabs. */
  readonly shown: readonly string[]
  /** Whether they are in sight at all, and how much of the page they take. */
  readonly dock: 'hidden' | 'half' | 'whole'
}

const none: Terminals = { owner: null, all: [], shown: [], dock: 'hidden' }

/** Of this tab of the browser: after a reload they are taken up again. */
export const useTerminalStore = create<Terminals>()(
  persist((): Terminals => none, {
    name: 'jarvis-terminals',
    storage: createJSONStorage(() => sessionStorage),
    // Those that are over have nothing left to show here; another one takes their place.
    partialize: ({ all, shown, ...rest }) => {
      const open = all.filter(({ session, state }) => session !== null && state !== 'over')
      const still = shown.filter((key) => open.some((each) => each.key === key))
      return { ...rest, all: open, shown: still.length > 0 ? still : open.slice(-1).map(({ key }) => key) }
    },
  }),
)

export function resetTerminalStore(owner: string | null): void {
  useTerminalStore.setState({ ...none, owner })
}

/** Whether it leads to the console of a guest, as the server calls it. */
export const isConsole = ({ target, title }: TerminalTab): boolean =>
  target.startsWith('console/') || / \(\d+\) console$/.test(title)

/** As it is told from others in the same place. */
export function terminalDisplayName(all: readonly TerminalTab[], { key, title }: TerminalTab): string {
  const alike = all.filter((each) => each.title === title)
  return alike.length === 1 ? title : `${title} (${alike.findIndex((each) => each.key === key) + 1})`
}

export function updateTerminal(key: string, change: Partial<TerminalTab>): void {
  useTerminalStore.setState(({ all }) => ({
    all: all.map((each) => (each.key === key ? { ...each, ...change } : each)),
  }))
}

/** Opens one more, in sight; it is connected by whoever draws it. */
export function openTerminal(cluster: string, target: string, title: string): void {
  const key = randomId()
  useTerminalStore.setState(({ all, dock }) => ({
    all: [...all, { key, cluster, target, title, state: 'opening', session: null, end: null }],
    shown: [key],
    dock: dock === 'hidden' ? 'half' : dock,
  }))
}

/** One that is open there already, on this page or taken over by another, or a new one. */
export function focusOrOpenTerminal(cluster: string, target: string, title: string): void {
  const open = useTerminalStore
    .getState()
    .all.find(
      (each) =>
        each.cluster === cluster &&
        each.target === target &&
        (each.state !== 'over' || each.session !== null),
    )
  if (open) {
    showTerminal(open.key)
  } else {
    openTerminal(cluster, target, title)
  }
}

export function removeTerminal(key: string): void {
  useTerminalStore.setState(({ all, shown, dock }) => {
    const left = all.filter((each) => each.key !== key)
    const still = shown.filter((each) => each !== key)
    const last = left.at(-1)
    return {
      all: left,
      shown: still.length > 0 || !last ? still : [last.key],
      dock: last ? dock : 'hidden',
    }
  })
}

/** Brings one into sight. */
export function showTerminal(key: string): void {
  useTerminalStore.setState(({ dock, shown }) => ({
    shown: shown.includes(key) ? shown : [key],
    dock: dock === 'hidden' ? 'half' : dock,
  }))
}

/** Puts a second one beside the first; the same again puts it away. */
export function splitTerminal(key: string): void {
  useTerminalStore.setState(({ shown: [first = key, second] }) => ({
    shown: key === first || key === second ? [first] : [first, key],
  }))
}

export interface TerminalPreferences {
  /** Pixels. */
  readonly size: number
  /** Told to screen readers, line by line; that costs speed. */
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

export const useTerminalCount = (): number | null => useTerminalStore(({ all }) => all.length || null)
