import { memo, type ReactNode, useCallback } from 'react'
import type { Column, RowTone } from './columns.ts'

interface Props<T> {
  readonly id: string
  readonly row: T
  readonly columns: readonly Column<T>[]
  readonly tone: RowTone
  /** The position in a virtualized table. */
  readonly index: number | undefined
  readonly measure: ((element: HTMLTableRowElement | null) => void) | undefined
  readonly label: string
  /** Undefined if the table has no selection. */
  readonly selected: boolean | undefined
  readonly onSelect: (id: string, selected: boolean, range: boolean) => void
}

function renderCell<T>({ cell, value }: Column<T>, row: T): ReactNode {
  return cell ? cell(row) : (value?.(row) ?? <span className="dim">—</span>)
}

// Separate from the row, so the cells do not render again when only the row's position or selection changes.
const Cells = memo(function Cells<T>({ row, columns }: Pick<Props<T>, 'row' | 'columns'>) {
  return columns.map((column) => {
    const Cell = column.rowHeader ? 'th' : 'td'
    return (
      <Cell
        key={column.id}
        scope={column.rowHeader ? 'row' : undefined}
        data-label={column.hideHeader ? '' : column.header}
        data-align={column.align}
        data-wrap={column.wrap || undefined}
      >
        {renderCell(column, row)}
      </Cell>
    )
  })
}) as <T>(props: Pick<Props<T>, 'row' | 'columns'>) => ReactNode

export const DataRow = memo(function DataRow<T>(props: Props<T>) {
  const { id, row, columns, tone, index, measure, label, selected, onSelect } = props
  // A new function for each position makes the virtualizer measure a row again after it moves.
  const ref = useCallback(
    (element: HTMLTableRowElement | null) => {
      if (index !== undefined) {
        measure?.(element)
      }
    },
    [measure, index],
  )
  return (
    <tr
      ref={ref}
      data-index={index}
      aria-rowindex={index === undefined ? undefined : index + 2}
      data-tone={tone}
      data-selected={selected || undefined}
    >
      {selected !== undefined && (
        <td className="data-table-select">
          <input
            type="checkbox"
            aria-label={`Select ${label}`}
            checked={selected}
            onChange={({ target, nativeEvent }) =>
              onSelect(id, target.checked, 'shiftKey' in nativeEvent && nativeEvent.shiftKey === true)
            }
          />
        </td>
      )}
      <Cells row={row} columns={columns} />
    </tr>
  )
}) as <T>(props: Props<T>) => ReactNode
