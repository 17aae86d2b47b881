import { Columns3 } from 'lucide-react'
import { Checkbox } from '../forms/Checkbox.tsx'
import { Popover } from '../overlays/Popover.tsx'
import type { Column } from './columns.ts'

interface Props<T> {
  readonly columns: readonly Column<T>[]
  readonly visibleColumns: readonly Column<T>[]
  readonly onChange: (id: string, visible: boolean) => void
  readonly onReset: () => void
}

export function ColumnChooser<T>({ columns, visibleColumns, onChange, onReset }: Props<T>) {
  return (
    <Popover
      label="Columns"
      className="btn"
      trigger={
        <>
          <Columns3 size={14} /> Columns
        </>
      }
    >
      <div className="column-chooser">
        {columns
          .filter((column) => !column.alwaysVisible && !column.hideHeader)
          .map((column) => (
            <Checkbox
              key={column.id}
              label={column.header}
              checked={visibleColumns.includes(column)}
              onChange={(visible) => onChange(column.id, visible)}
            />
          ))}
        <button type="button" className="btn btn-small" onClick={onReset}>
          Reset columns
        </button>
      </div>
    </Popover>
  )
}
