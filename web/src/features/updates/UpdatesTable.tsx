import { type ReactNode, useMemo, useState } from 'react'
import { SearchInput } from '../../components/forms/SearchInput.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import { useBufferedQueryParams } from '../../hooks/useBufferedQueryParams.ts'
import { describeError } from '../../lib/api/errors.ts'
import { useHasRole } from '../auth/store.ts'
import { SshSettingsLink } from '../ssh/SshSettingsLink.tsx'
import { GuestUpdateDialog } from './guests/GuestUpdateDialog.tsx'
import { UpdateRowActions } from './UpdateRowActions.tsx'
import { updateColumns } from './updateColumns.tsx'
import { filterRows, type UpdateRow } from './updateRows.ts'
import './updates.css'

/** The most urgent rows come first, so a large cluster rarely needs more. */
const FIRST_ROWS = 30

const STATUSES = [
  ['', 'Any status'],
  ['pending', 'Need updates'],
  ['security', 'Need security updates'],
  ['current', 'Up to date'],
  ['unknown', 'Not checked'],
] as const

const TYPES = [
  ['', 'Any type'],
  ['node', 'Nodes'],
  ['vm', 'VMs'],
  ['container', 'Containers'],
] as const

const getRowId = (row: UpdateRow) => row.id

interface Props {
  readonly label: string
  readonly rows: readonly UpdateRow[]
  readonly containerError: Error | null
  readonly toolbarEnd?: ReactNode
}

/** Leaves out the columns that would say nothing. */
function useColumns(rows: readonly UpdateRow[], onUpdate: (row: UpdateRow) => void) {
  const isOperator = useHasRole('operator')
  const hidden = [
    new Set(rows.map((row) => row.cluster)).size < 2 && 'cluster',
    new Set(rows.map((row) => row.node)).size < 2 && 'node',
    !rows.some((row) => row.lastUpdate) && 'lastUpdate',
  ].join()
  return useMemo((): readonly Column<UpdateRow>[] => {
    const actions: Column<UpdateRow> = {
      id: 'actions',
      header: 'Actions',
      hideHeader: true,
      align: 'right',
      width: 128,
      cell: (row) => row.isRunning && <UpdateRowActions row={row} onUpdate={onUpdate} />,
    }
    return [
      ...updateColumns.filter(({ id }) => !hidden.split(',').includes(id)),
      ...(isOperator ? [actions] : []),
    ]
  }, [hidden, isOperator, onUpdate])
}

export function UpdatesTable({ label, rows, containerError, toolbarEnd }: Props) {
  const [params, setParams] = useBufferedQueryParams()
  const [showsAll, setShowsAll] = useState(false)
  const [updating, setUpdating] = useState<UpdateRow | null>(null)
  const columns = useColumns(rows, setUpdating)
  const matching = filterRows(rows, params)
  const shown = showsAll ? matching : matching.slice(0, FIRST_ROWS)
  const hasNodes = rows.some(({ type }) => type === 'node')
  const filters = (
    <>
      <SearchInput
        label="Search updates"
        placeholder="Name, ID, node or tag"
        value={params.q ?? ''}
        onChange={(q) => setParams({ q })}
      />
      <Select
        hideLabel
        label="Status"
        value={params.status ?? ''}
        options={STATUSES}
        onChange={(status) => setParams({ status })}
      />
      <Select
        hideLabel
        label="Type"
        value={params.type ?? ''}
        options={TYPES.filter(([type]) => hasNodes || type !== 'node')}
        onChange={(type) => setParams({ type })}
      />
    </>
  )
  return (
    <div className="stack updates-table">
      {containerError && (
        <p className="dim">
          Cannot check containers. {describeError(containerError).message}{' '}
          <SshSettingsLink error={containerError} />
        </p>
      )}
      <DataTable
        label={label}
        rows={shown}
        columns={columns}
        getRowId={getRowId}
        toolbar={filters}
        toolbarEnd={toolbarEnd}
        // Sorting only the first rows would mislead.
        onSortChange={() => setShowsAll(true)}
      />
      {shown.length < matching.length && (
        <div className="inline">
          <button type="button" className="btn" onClick={() => setShowsAll(true)}>
            Show all {matching.length}
          </button>
        </div>
      )}
      {updating?.guest && (
        <GuestUpdateDialog
          cluster={updating.cluster}
          name={updating.guest.name}
          guest={updating.guest}
          onClose={() => setUpdating(null)}
        />
      )}
    </div>
  )
}
