import {
  type ColumnDef,
  createSortedRowModel,
  rowSortingFeature,
  tableFeatures,
  useTable,
} from '@tanstack/react-table'
import { useMemo } from 'react'
import type { Column, Sort } from './columns.ts'

const features = tableFeatures({ rowSortingFeature, sortedRowModel: createSortedRowModel() })

// Shared, because `localeCompare` with options creates a collator for each comparison.
export const collator = new Intl.Collator('en', { numeric: true, sensitivity: 'base' })

function compareValues(left: unknown, right: unknown): number {
  if (left === right) {
    return 0
  }
  if (typeof left === 'number' && typeof right === 'number') {
    return left - right
  }
  return collator.compare(String(left), String(right))
}

function toColumnDef<T extends object>({ id, value }: Column<T>): ColumnDef<typeof features, object> {
  return {
    id,
    accessorFn: (row) => {
      const result = value?.(row as T)
      return result === null || Number.isNaN(result) ? undefined : result
    },
    sortUndefined: 'last',
    sortFn: (left, right) => compareValues(left.getValue(id), right.getValue(id)),
  }
}

/** Sorts rows by one column. Ties keep their order, and missing values are last in both directions. */
export function useSortedRows<T extends object>(
  rows: readonly T[],
  columns: readonly Column<T>[],
  sort: Sort | null,
): readonly T[] {
  const column = columns.find(({ id }) => id === sort?.id)
  const desc = sort?.desc ?? false
  const columnDefs = useMemo(() => (column ? [toColumnDef(column)] : []), [column])
  const sorting = useMemo(() => (column ? [{ id: column.id, desc }] : []), [column, desc])
  // TanStack Table caches cell values per data array, so a changed column needs a new array.
  const data = useMemo<object[]>(() => (column ? [...rows] : []), [rows, column])
  const table = useTable({ features, columns: columnDefs, data, state: { sorting } })
  const sorted = table.getRowModel().rows
  return useMemo(() => (column ? sorted.map((row) => row.original as T) : rows), [column, sorted, rows])
}
