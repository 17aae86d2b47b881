import {
  type ColumnDef,
  createSortedRowModel,
  rowSortingFeature,
  tableFeatures,
  useTable,
} from '@tanstack/react-table'
import { useMemo } from 'react'
import { compareText } from '../../lib/compareText.ts'
import type { Column, Sort } from './columns.ts'

const features = tableFeatures({ rowSortingFeature, sortedRowModel: createSortedRowModel() })

interface Entry {
  readonly row: object
  /** Text is replaced by its rank, so that reversing the order compares only numbers. */
  readonly key: number
}

const COLUMN_DEFS: ColumnDef<typeof features, Entry>[] = [
  {
    id: 'key',
    accessorKey: 'key',
    sortUndefined: false,
    sortFn: (left, right) => left.original.key - right.original.key,
  },
]
/** TanStack Table builds an object for every row after each live update, which is too slow for a longer table. */
const MAX_ROW_MODEL_ROWS = 1_000
const NO_ENTRIES: Entry[] = []
const ASCENDING = [{ id: 'key', desc: false }]
const DESCENDING = [{ id: 'key', desc: true }]

/** Numbers the texts in natural order. Texts that compare as equal share a rank. */
function rankTexts(texts: readonly string[]): ReadonlyMap<string, number> {
  const ranks = new Map<string, number>()
  let first: string | undefined
  let rank = 0
  for (const text of [...new Set(texts)].sort(compareText)) {
    if (first === undefined || compareText(first, text) !== 0) {
      first = text
      rank++
    }
    ranks.set(text, rank)
  }
  return ranks
}

// Collating thousands of names is slow, and a live update or a filter rarely brings a new one.
const ranksByColumn = new WeakMap<object, ReadonlyMap<string, number>>()

function getRanks(getValue: object, texts: readonly string[]): ReadonlyMap<string, number> {
  const cached = ranksByColumn.get(getValue)
  const ranks = cached && texts.every((text) => cached.has(text)) ? cached : rankTexts(texts)
  ranksByColumn.set(getValue, ranks)
  return ranks
}

/** Reads each row's sort key once, and sets aside the rows that have none. */
function readKeys<T extends object>(rows: readonly T[], getValue: Column<T>['value']) {
  const present: { readonly row: T; readonly value: string | number }[] = []
  const missing: T[] = []
  for (const row of rows) {
    const value = getValue?.(row)
    if (value == null || Number.isNaN(value)) {
      missing.push(row)
    } else {
      present.push({ row, value })
    }
  }
  const hasText = present.some(({ value }) => typeof value === 'string')
  const ranks =
    getValue && hasText
      ? getRanks(
          getValue,
          present.map(({ value }) => String(value)),
        )
      : null
  const entries = present.map(
    ({ row, value }): Entry => ({ row, key: ranks?.get(String(value)) ?? Number(value) }),
  )
  return { entries, missing }
}

/** Sorts rows by one column. Ties keep their order, and missing values are last in both directions. */
export function useSortedRows<T extends object>(
  rows: readonly T[],
  columns: readonly Column<T>[],
  sort: Sort | null,
): readonly T[] {
  const getValue = columns.find(({ id }) => id === sort?.id)?.value
  const { entries, missing } = useMemo(() => readKeys(rows, getValue), [rows, getValue])
  const sorting = sort?.desc ? DESCENDING : ASCENDING
  const isLong = entries.length > MAX_ROW_MODEL_ROWS
  const table = useTable({
    features,
    columns: COLUMN_DEFS,
    data: isLong ? NO_ENTRIES : entries,
    state: { sorting },
  })
  const sorted = table.getRowModel().rows
  return useMemo(() => {
    const direction = sorting === DESCENDING ? -1 : 1
    const ordered = isLong
      ? [...entries].sort((left, right) => direction * (left.key - right.key))
      : sorted.map(({ original }) => original)
    return ordered.map(({ row }) => row as T).concat(missing)
  }, [isLong, sorting, entries, sorted, missing])
}
