import { Download } from 'lucide-react'
import { useDeferredValue, useMemo, useState } from 'react'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { DataTable } from '../../components/table/DataTable.tsx'
import { useBufferedQueryParams } from '../../hooks/useBufferedQueryParams.ts'
import { downloadCsv } from '../../lib/csv.ts'
import { formatDate } from '../../lib/format.ts'
import { useHasRole } from '../auth/store.ts'
import { UnavailableSources } from '../backups/UnavailableSources.tsx'
import { useBackupCoverage } from '../backups/useBackupCoverage.ts'
import { formatGuestCounts } from '../clusters/resources/guestFacts.ts'
import { useScopedClusters } from '../clusters/useScopedClusters.ts'
import { useProblemLookup } from '../problems/useProblems.ts'
import { GuestsUnavailable, hasGuestList } from './GuestsUnavailable.tsx'
import {
  filterGuests,
  formatSort,
  type GuestFilter,
  NO_FILTER,
  parseSort,
  readFilter,
} from './table/filterGuests.ts'
import { GuestFilters } from './table/GuestFilters.tsx'
import { getGuestColumns } from './table/guestColumns.tsx'
import { toGuestCsvRows } from './table/guestCsv.ts'
import { buildGuestRows, countRows, type GuestRow, getGrouping, getRowTone } from './table/guestRows.ts'
import { rowShortcuts } from './table/rowShortcuts.ts'
import { SelectionBar } from './table/SelectionBar.tsx'
import { UnknownGuestsNotice } from './table/UnknownGuestsNotice.tsx'
import { useGuestAddresses } from './table/useGuestAddresses.ts'
import './guests.css'

interface Props {
  /** Empty for all clusters. */
  readonly cluster: string
  /** Limits the table to one node's guests. */
  readonly node?: string | undefined
}

const getRowId = (row: GuestRow) => row.id
const getRowLabel = (row: GuestRow) => row.guest.name

/** The live guest table. Its filter, grouping and sort order are stored in the URL. */
export function GuestTable({ cluster, node }: Props) {
  // Deferred, so that a live update does not delay typing or scrolling.
  const clusters = useDeferredValue(useScopedClusters(cluster))
  const coverage = useBackupCoverage(cluster)
  const backups = useDeferredValue(coverage.data)
  const addresses = useDeferredValue(useGuestAddresses(clusters))
  const findProblems = useDeferredValue(useProblemLookup(cluster))
  const isOperator = useHasRole('operator')
  const [params, setParams] = useBufferedQueryParams()
  const [selection, setSelection] = useState<ReadonlySet<string>>(new Set())
  const showCluster = clusters.length > 1
  const showNode = node === undefined

  const allRows = useMemo(
    () => buildGuestRows(clusters, backups?.items ?? [], addresses, node, findProblems),
    [clusters, backups, addresses, node, findProblems],
  )
  // Compared as text, so that a new sort order does not filter the rows and read their sort keys again.
  const filterJson = JSON.stringify(readFilter(params))
  const filter = useMemo(() => JSON.parse(filterJson) as GuestFilter, [filterJson])
  const rows = useMemo(() => filterGuests(allRows, filter), [allRows, filter])
  const allCounts = useMemo(() => countRows(allRows), [allRows])
  const shownCounts = useMemo(() => countRows(rows), [rows])
  const columns = useMemo(
    () => getGuestColumns({ showCluster, showNode, showActions: isOperator }),
    [showCluster, showNode, isOperator],
  )
  const groupBy = useMemo(() => getGrouping(params.group, showCluster), [params.group, showCluster])
  const sort = parseSort(params.sort, columns)

  if (clusters.length === 0) {
    return <GuestsUnavailable cluster={null} />
  }
  const unreadable = clusters.filter((each) => each.guests.size === 0 && !hasGuestList(each))
  const notices = unreadable.map((each) => (
    <GuestsUnavailable key={each.key} cluster={each} showName={showCluster} />
  ))
  if (allRows.length === 0) {
    return unreadable.length > 0 ? (
      notices
    ) : (
      <EmptyState title="No guests">VMs and containers appear here with their state and usage.</EmptyState>
    )
  }

  const noResults = (
    <EmptyState
      title="No results"
      action={
        <button type="button" className="btn" onClick={() => setParams(NO_FILTER)}>
          Clear filters
        </button>
      }
    />
  )
  const filtersByBackup = filter.backup !== ''
  const exportCsv = () =>
    downloadCsv(`guests-${formatDate(Date.now())}.csv`, toGuestCsvRows(rows, columns, sort))

  return (
    <div className="guest-table stack" {...rowShortcuts}>
      {notices}
      <UnknownGuestsNotice rows={allRows} />
      {filtersByBackup && (
        <QueryBoundary query={coverage} subject="backup status" lines={1}>
          {({ unavailable }) => <UnavailableSources sources={unavailable} />}
        </QueryBoundary>
      )}
      <DataTable
        label="Guests"
        rows={rows}
        columns={columns}
        getRowId={getRowId}
        getRowLabel={getRowLabel}
        rowTone={getRowTone}
        groupBy={groupBy}
        sort={sort}
        onSortChange={(next) => setParams({ sort: formatSort(next) })}
        selection={isOperator ? selection : undefined}
        onSelectionChange={setSelection}
        columnChooserKey="guests"
        empty={filtersByBackup && !backups ? null : noResults}
        toolbar={<GuestFilters rows={allRows} params={params} showNode={showNode} onChange={setParams} />}
        toolbarEnd={
          <>
            <span className="search-count" role="status">
              {formatGuestCounts(shownCounts, allCounts)}
            </span>
            <button type="button" className="btn" disabled={rows.length === 0} onClick={exportCsv}>
              <Download size={14} /> Export CSV
            </button>
          </>
        }
      />
      {selection.size > 0 && (
        <SelectionBar
          rows={rows.filter((row) => selection.has(row.id))}
          showCluster={showCluster}
          onClear={() => setSelection(new Set())}
        />
      )}
    </div>
  )
}
