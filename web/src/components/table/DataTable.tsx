import { type ReactNode, useMemo, useState } from 'react'
import { compareText } from '../../lib/compareText.ts'
import { Toolbar } from '../layout/Toolbar.tsx'
import { EmptyState } from '../status/EmptyState.tsx'
import { ColumnChooser } from './ColumnChooser.tsx'
import type { Column, RowTone, Sort } from './columns.ts'
import { DataRow } from './DataRow.tsx'
import { HeaderCell } from './HeaderCell.tsx'
import { useRowSelection } from './useRowSelection.ts'
import { useSortedRows } from './useSortedRows.ts'
import { useVisibleColumns } from './useVisibleColumns.ts'
import { type MeasureRow, VirtualBody } from './VirtualBody.tsx'
import './data-table.css'

export type { Column, Sort }

const MAX_UNVIRTUALIZED_ROWS = 100

interface Props<T> {
  readonly label: string
  readonly rows: readonly T[]
  /** Keep the array stable: a new one renders every row again. */
  readonly columns: readonly Column<T>[]
  readonly getRowId: (row: T) => string
  readonly empty?: ReactNode
  /** On a narrow page, each row lists its cells below one another. For short tables whose columns all matter. */
  readonly stackOnPhone?: boolean | undefined
  readonly defaultSort?: Sort | undefined
  readonly sort?: Sort | null | undefined
  readonly onSortChange?: ((sort: Sort) => void) | undefined
  /** Shows the column chooser and names its entry in browser storage. */
  readonly columnChooserKey?: string | undefined
  readonly toolbar?: ReactNode
  readonly toolbarEnd?: ReactNode
  readonly groupBy?: ((row: T) => string) | undefined
  /** The group that follows all others. */
  readonly lastGroup?: string | undefined
  readonly selection?: ReadonlySet<string> | undefined
  readonly onSelectionChange?: ((ids: Set<string>) => void) | undefined
  /** Names a row's checkbox. */
  readonly getRowLabel?: ((row: T) => string) | undefined
  readonly rowTone?: ((row: T) => RowTone) | undefined
}

type Line<T> = { readonly row: T } | { readonly group: string; readonly count: number }

function toLines<T>(
  rows: readonly T[],
  groupBy: Props<T>['groupBy'],
  lastGroup: string | undefined,
): readonly Line<T>[] {
  if (!groupBy) {
    return rows.map((row) => ({ row }))
  }
  const groups = new Map<string, Line<T>[]>()
  for (const row of rows) {
    const group = groupBy(row)
    const members = groups.get(group) ?? []
    members.push({ row })
    groups.set(group, members)
  }
  return [...groups]
    .sort(
      ([left], [right]) =>
        Number(left === lastGroup) - Number(right === lastGroup) || compareText(left, right),
    )
    .flatMap(([group, members]) => [{ group, count: members.length }, ...members])
}

/** A dense, sortable table that scrolls with the window. */
export function DataTable<T extends object>(props: Props<T>) {
  const { rows, columns, columnChooserKey, toolbar, toolbarEnd, empty = 'No results' } = props
  const [ownSort, setOwnSort] = useState(props.defaultSort ?? null)
  const sort = props.sort === undefined ? ownSort : props.sort
  const changeSort = (next: Sort) => {
    setOwnSort(next)
    props.onSortChange?.(next)
  }
  const { visibleColumns, setVisible, reset } = useVisibleColumns(columns, columnChooserKey)
  const toolbarActions = (toolbarEnd || columnChooserKey) && (
    <>
      {toolbarEnd}
      {columnChooserKey && (
        <ColumnChooser
          columns={columns}
          visibleColumns={visibleColumns}
          onChange={setVisible}
          onReset={reset}
        />
      )}
    </>
  )
  const emptyState = typeof empty === 'string' ? <EmptyState title={empty} /> : empty
  return (
    <div className="data-table" data-stack={props.stackOnPhone}>
      {(toolbar || toolbarActions) && <Toolbar end={toolbarActions}>{toolbar}</Toolbar>}
      {rows.length === 0 ? (
        emptyState
      ) : (
        <Table {...props} visibleColumns={visibleColumns} sort={sort} onSortChange={changeSort} />
      )}
    </div>
  )
}

interface TableProps<T> extends Props<T> {
  readonly visibleColumns: readonly Column<T>[]
  readonly sort: Sort | null
  readonly onSortChange: (sort: Sort) => void
}

function Table<T extends object>(props: TableProps<T>) {
  const { rows, columns, visibleColumns, sort, getRowId, groupBy, lastGroup, selection } = props
  const sortedRows = useSortedRows(rows, columns, sort)
  const lines = useMemo(() => toLines(sortedRows, groupBy, lastGroup), [sortedRows, groupBy, lastGroup])
  const ids = useMemo(
    () => lines.filter((line) => 'row' in line).map((line) => getRowId(line.row)),
    [lines, getRowId],
  )
  const { selectRow, selectRows } = useRowSelection(ids, selection, props.onSelectionChange)
  const selectedCount = selection?.size ? ids.filter((id) => selection.has(id)).length : 0
  const virtual = rows.length > MAX_UNVIRTUALIZED_ROWS
  const columnCount = visibleColumns.length + (selection ? 1 : 0)

  const renderRow = (position: number, measure?: MeasureRow) => {
    const line = lines[position]
    const index = virtual ? position : undefined
    if (!line) {
      return null
    }
    if ('group' in line) {
      return (
        <tr
          key={`group:${line.group}`}
          ref={measure}
          className="data-table-group"
          data-index={index}
          aria-rowindex={virtual ? position + 2 : undefined}
        >
          <td colSpan={columnCount}>
            {line.group} <span className="dim">{line.count}</span>
          </td>
        </tr>
      )
    }
    const id = getRowId(line.row)
    return (
      <DataRow
        key={`row:${id}`}
        id={id}
        row={line.row}
        columns={visibleColumns}
        tone={props.rowTone?.(line.row)}
        index={index}
        measure={measure}
        label={props.getRowLabel?.(line.row) ?? id}
        selected={selection?.has(id)}
        onSelect={selectRow}
      />
    )
  }

  return (
    <table
      aria-label={props.label}
      aria-rowcount={virtual ? lines.length + 1 : undefined}
      data-virtual={virtual}
    >
      <thead>
        <tr aria-rowindex={virtual ? 1 : undefined}>
          {selection && (
            <td className="data-table-select">
              <input
                type="checkbox"
                aria-label="Select all"
                checked={selectedCount === ids.length}
                ref={(input) => {
                  if (input) {
                    input.indeterminate = selectedCount > 0 && selectedCount < ids.length
                  }
                }}
                onChange={(event) => selectRows(ids, event.target.checked)}
              />
            </td>
          )}
          {visibleColumns.map((column) => (
            <HeaderCell key={column.id} column={column} sort={sort} onSort={props.onSortChange} />
          ))}
        </tr>
      </thead>
      {virtual ? (
        <VirtualBody count={lines.length} columnCount={columnCount} renderRow={renderRow} />
      ) : (
        <tbody>{lines.map((_, position) => renderRow(position))}</tbody>
      )}
    </table>
  )
}
