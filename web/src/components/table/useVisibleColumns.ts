import { useMemo, useState, useSyncExternalStore } from 'react'
import type { Column } from './columns.ts'

type Choices = Readonly<Record<string, boolean>>

const BREAKPOINTS = { sm: 768, md: 1100, lg: 1400 }

const getBreakpoint = () => Object.values(BREAKPOINTS).findLast((width) => window.innerWidth >= width) ?? 0

function subscribeToResize(onResize: () => void) {
  window.addEventListener('resize', onResize)
  return () => window.removeEventListener('resize', onResize)
}

const toStorageKey = (key: string) => `jarvis.columns.${key}`

function loadChoices(key: string | undefined): Choices {
  try {
    const stored: unknown = key ? JSON.parse(localStorage.getItem(toStorageKey(key)) ?? '{}') : {}
    return Object.fromEntries(Object.entries(stored ?? {}).filter(([, value]) => typeof value === 'boolean'))
  } catch {
    return {}
  }
}

function saveChoices(key: string, choices: Choices): void {
  try {
    localStorage.setItem(toStorageKey(key), JSON.stringify(choices))
  } catch {
    // Storage is full or disabled. The choice lasts until the table is closed.
  }
}

/** The columns to show. The user's choice overrides a column's default and its breakpoint. */
export function useVisibleColumns<T>(columns: readonly Column<T>[], key: string | undefined) {
  const breakpoint = useSyncExternalStore(subscribeToResize, getBreakpoint)
  const [choices, setChoices] = useState(() => loadChoices(key))
  const visibleColumns = useMemo(
    () =>
      columns.filter(({ id, hideBelow, defaultHidden, alwaysVisible }) => {
        const fits = !hideBelow || breakpoint >= BREAKPOINTS[hideBelow]
        return alwaysVisible ? fits : (choices[id] ?? (fits && !defaultHidden))
      }),
    [columns, choices, breakpoint],
  )
  const update = (next: Choices) => {
    setChoices(next)
    if (key) {
      saveChoices(key, next)
    }
  }
  return {
    visibleColumns,
    setVisible: (id: string, visible: boolean) => update({ ...choices, [id]: visible }),
    reset: () => update({}),
  }
}
