import { useMemo, useState } from 'react'
import { PAGE_BREAKPOINTS, usePageBreakpoint } from '../../hooks/usePageWidth.ts'
import type { Column } from './columns.ts'

type Choices = Readonly<Record<string, boolean>>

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
  const breakpoint = usePageBreakpoint()
  const [choices, setChoices] = useState(() => loadChoices(key))
  const visibleColumns = useMemo(
    () =>
      columns.filter(({ id, hideBelow, defaultHidden, alwaysVisible }) => {
        const fits = !hideBelow || breakpoint >= PAGE_BREAKPOINTS[hideBelow]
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
