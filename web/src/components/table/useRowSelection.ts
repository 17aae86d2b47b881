import { useCallback, useLayoutEffect, useRef } from 'react'

/** Selection handlers for the rows in `ids`, which are in display order. `selectRow` never changes. */
export function useRowSelection(
  ids: readonly string[],
  selection: ReadonlySet<string> | undefined,
  onChange: ((ids: Set<string>) => void) | undefined,
) {
  const latest = useRef({ ids, selection, onChange })
  useLayoutEffect(() => {
    latest.current = { ids, selection, onChange }
  })
  const anchorId = useRef<string | null>(null)

  const selectRows = useCallback((changedIds: readonly string[], selected: boolean) => {
    const next = new Set(latest.current.selection)
    for (const id of changedIds) {
      if (selected) {
        next.add(id)
      } else {
        next.delete(id)
      }
    }
    latest.current.onChange?.(next)
  }, [])

  const selectRow = useCallback(
    (id: string, selected: boolean, range: boolean) => {
      const displayed = latest.current.ids
      const from = range && anchorId.current !== null ? displayed.indexOf(anchorId.current) : -1
      const to = displayed.indexOf(id)
      anchorId.current = id
      selectRows(from < 0 ? [id] : displayed.slice(Math.min(from, to), Math.max(from, to) + 1), selected)
    },
    [selectRows],
  )

  return { selectRow, selectRows }
}
