import { Download } from 'lucide-react'
import { useMemo, useState } from 'react'
import { SearchInput } from '../../components/forms/SearchInput.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { DataTable, type Sort } from '../../components/table/DataTable.tsx'
import type { BackupCoverage, GuestBackupCoverage } from '../../contract/rest.gen.ts'
import { useQueryParams } from '../../hooks/useQueryParams.ts'
import { downloadCsv } from '../../lib/csv.ts'
import { formatCount, formatDate } from '../../lib/format.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { useHasRole } from '../auth/store.ts'
import { useClusterStore } from '../clusters/store.ts'
import { toCoverageCsvRows } from './backupCsv.ts'
import { BACKUP_STATES, hasBackupState } from './backupStates.ts'
import { CalendarLegend } from './CalendarStrip.tsx'
import { getCoverageColumns } from './coverageColumns.tsx'
import { AddToJobDialog, type AddToJobTarget } from './jobs/AddToJobDialog.tsx'
import { MissingBackupsNotice } from './MissingBackupsNotice.tsx'
import { AbsentGuestsNotice } from './recovery/AbsentGuestsNotice.tsx'
import { UnavailableSources } from './UnavailableSources.tsx'
import { useBackupCoverage } from './useBackupCoverage.ts'

const WORST_FIRST: Sort = { id: 'status', desc: false }

const getRowId = ({ cluster, vmid }: GuestBackupCoverage) => `${cluster}/${vmid}`

function getRowTone({ state }: GuestBackupCoverage) {
  const { tone } = BACKUP_STATES[state]
  return tone === 'bad' || tone === 'warn' ? tone : undefined
}

export default function CoverageTab({ cluster }: PageProps) {
  const coverage = useBackupCoverage(cluster)
  const showCluster = useClusterStore(({ clusters }) => cluster === '' && Object.keys(clusters).length > 1)
  return (
    <QueryBoundary query={coverage} subject="backups" lines={10}>
      {(data) => (
        <>
          <div className="inline">
            <StateCounts items={data.items} />
          </div>
          <CoverageTable coverage={data} showCluster={showCluster} />
        </>
      )}
    </QueryBoundary>
  )
}

function StateCounts({ items }: Pick<BackupCoverage, 'items'>) {
  return Object.entries(BACKUP_STATES).map(([state, { label, tone }]) => {
    const count = items.filter((item) => hasBackupState(item, state)).length
    return (
      count > 0 && (
        <Badge key={state} tone={tone}>
          {state === 'failed' ? 'Last attempt failed' : label}: {count.toLocaleString('en')}
        </Badge>
      )
    )
  })
}

function getEmptyText({ items, unavailable }: BackupCoverage): string {
  if (items.length > 0) {
    return 'No results'
  }
  return unavailable.length > 0 ? 'Backup status unknown' : 'No guests'
}

function CoverageTable({
  coverage,
  showCluster,
}: {
  readonly coverage: BackupCoverage
  readonly showCluster: boolean
}) {
  const isOperator = useHasRole('operator')
  const [{ q: search = '' }, setParams] = useQueryParams()
  const [jobTarget, setJobTarget] = useState<AddToJobTarget | null>(null)
  const columns = useMemo(
    () => getCoverageColumns(showCluster, isOperator ? setJobTarget : null),
    [showCluster, isOperator],
  )
  const rows = useMemo(() => {
    const words = search.toLowerCase().split(/\s+/)
    return coverage.items.filter(({ name, vmid, node, targets }) => {
      const text = `${name} ${vmid} ${node} ${targets.map(({ storage }) => storage).join(' ')}`.toLowerCase()
      return words.every((word) => text.includes(word))
    })
  }, [coverage.items, search])
  const exportCsv = () => downloadCsv(`backups-${formatDate(Date.now())}.csv`, toCoverageCsvRows(rows))
  return (
    <>
      <UnavailableSources sources={coverage.unavailable} />
      <AbsentGuestsNotice guests={coverage.absentGuests} showCluster={showCluster} />
      <MissingBackupsNotice items={coverage.items} showCluster={showCluster} onAddToJob={setJobTarget} />
      <DataTable
        columnChooserKey="backup-coverage"
        label="Backups"
        rows={rows}
        columns={columns}
        getRowId={getRowId}
        rowTone={getRowTone}
        defaultSort={WORST_FIRST}
        empty={getEmptyText(coverage)}
        toolbar={
          <SearchInput
            label="Search backups"
            placeholder="Guest, node or target"
            value={search}
            onChange={(q) => setParams({ q })}
          />
        }
        toolbarEnd={
          <>
            <span className="search-count" role="status">
              {formatCount(rows.length, 'guest')}
            </span>
            <button type="button" className="btn" disabled={rows.length === 0} onClick={exportCsv}>
              <Download size={14} /> Export CSV
            </button>
          </>
        }
      />
      {rows.length > 0 && <CalendarLegend />}
      {jobTarget && <AddToJobDialog target={jobTarget} onClose={() => setJobTarget(null)} />}
    </>
  )
}
