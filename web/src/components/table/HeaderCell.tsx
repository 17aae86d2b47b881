import { ArrowDown, ArrowUp } from 'lucide-react'
import type { Column, Sort } from './columns.ts'

interface Props<T> {
  readonly column: Column<T>
  readonly sort: Sort | null
  readonly onSort: (sort: Sort) => void
}

export function HeaderCell<T>({ column, sort, onSort }: Props<T>) {
  const { id, header, align, width } = column
  const sorted = sort?.id === id
  const direction = sort?.desc ? 'descending' : 'ascending'
  const Arrow = sort?.desc ? ArrowDown : ArrowUp
  const label = column.hideHeader ? <span className="sr-only">{header}</span> : header
  return (
    <th scope="col" data-align={align} style={{ width }} aria-sort={sorted ? direction : undefined}>
      {column.value && column.sortable !== false ? (
        <button
          type="button"
          onClick={() => onSort({ id, desc: sorted ? !sort.desc : Boolean(column.descFirst) })}
        >
          {label}
          {sorted && <Arrow size={12} />}
        </button>
      ) : (
        label
      )}
    </th>
  )
}
