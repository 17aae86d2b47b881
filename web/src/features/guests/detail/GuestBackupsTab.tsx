import { Download } from 'lucide-react'
import { useMemo } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import { Badge } from '../../../components/status/Badge.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { type Column, DataTable, type Sort } from '../../../components/table/DataTable.tsx'
import type { BackupView } from '../../../contract/rest.gen.ts'
import { downloadCsv } from '../../../lib/csv.ts'
import { formatBytes } from '../../../lib/format.ts'
import { ActionButton } from '../../actions/buttons/ActionButton.tsx'
import { useHasRole } from '../../auth/store.ts'
import { getGuestBackups } from '../../backups/api.ts'
import { BackUpButton } from '../../backups/BackUpButton.tsx'
import { toBackupCsvRows } from '../../backups/backupCsv.ts'
import { BrowseFilesButton } from '../../backups/fileRestore/BrowseFilesButton.tsx'
import { formatBackupTime } from '../../backups/formatBackupTime.ts'
import { ProtectBackupButton } from '../../backups/ProtectBackupButton.tsx'
import { UnavailableSources } from '../../backups/UnavailableSources.tsx'
import type { GuestProps } from './guestProps.ts'
import { useGuestQuery } from './useGuestQuery.ts'
import '../guests.css'

const NEWEST_FIRST: Sort = { id: 'created', desc: true }

const COLUMNS: readonly Column<BackupView>[] = [
  {
    id: 'created',
    header: 'Created',
    value: ({ at }) => (at === null ? null : Date.parse(at)),
    cell: ({ at, volume, bytes, storage }) => (
      <>
        <span title={volume}>{at === null ? 'Unknown' : formatBackupTime(at)}</span>
        <span className="guest-phone-details truncate">
          {formatBytes(bytes)} · {storage}
        </span>
      </>
    ),
    width: 150,
    rowHeader: true,
    descFirst: true,
  },
  {
    id: 'size',
    header: 'Size',
    value: ({ bytes }) => bytes,
    cell: ({ bytes }) => formatBytes(bytes),
    width: 90,
    align: 'right',
    descFirst: true,
    hideBelow: 'sm',
  },
  { id: 'storage', header: 'Storage', value: ({ storage }) => storage, width: 130, hideBelow: 'sm' },
  {
    id: 'notes',
    header: 'Notes',
    value: ({ notes }) => notes,
    cell: (backup) => (
      <>
        {backup.protected && <Badge tone="info">Protected</Badge>} {backup.notes}
      </>
    ),
    wrap: true,
    hideBelow: 'sm',
  },
]

const getRowId = ({ storage, volume }: BackupView) => `${storage} ${volume}`

const getActionColumn = (cluster: string, vmid: number, node: string): Column<BackupView> => ({
  id: 'actions',
  header: 'Actions',
  cell: ({ volume, protected: isProtected }) => (
    <>
      <BrowseFilesButton cluster={cluster} volume={volume} />
      <ActionButton cluster={cluster} dialog={{ kind: 'restore', cluster, vmid, volume, node }}>
        Restore…
      </ActionButton>{' '}
      <ProtectBackupButton cluster={cluster} volume={volume} isProtected={isProtected} />{' '}
      <ActionButton
        cluster={cluster}
        request={{ title: `Delete backup ${volume}`, tool: 'delete_backup', args: { volume, cluster } }}
        danger
      >
        Delete backup
      </ActionButton>
    </>
  ),
  width: 480,
  wrap: true,
  align: 'right',
  hideHeader: true,
})

export function GuestBackupsTab({ cluster, guest }: GuestProps) {
  const { vmid, node } = guest
  const backups = useGuestQuery('guestBackups', cluster, vmid, getGuestBackups)
  const isOperator = useHasRole('operator')
  const columns = useMemo(
    () => (isOperator ? [...COLUMNS, getActionColumn(cluster, vmid, node)] : COLUMNS),
    [isOperator, cluster, vmid, node],
  )
  const items = backups.data?.items ?? []
  const isEmpty = items.length === 0 && backups.data?.unread.length === 0
  const backUpButton = !guest.template && !guest.missing && <BackUpButton cluster={cluster} vmid={vmid} />
  const actions = (
    <div className="inline">
      {items.length > 0 && (
        <button
          type="button"
          className="btn"
          onClick={() => downloadCsv(`backups-${vmid}.csv`, toBackupCsvRows(items))}
        >
          <Download size={14} /> Export CSV
        </button>
      )}
      {items.length > 0 && !guest.template && !guest.missing && (
        <ActionButton cluster={cluster} dialog={{ kind: 'drill', cluster, vmid }}>
          Run restore test…
        </ActionButton>
      )}
      {!isEmpty && backUpButton}
    </div>
  )
  return (
    <Panel title="Backups" actions={actions} flush>
      <QueryBoundary subject="backups" query={backups}>
        {({ unread: unavailable, note }) => (
          <>
            <UnavailableSources
              sources={unavailable.map(({ storage, reason }) => ({ cluster, storage, reason }))}
            />
            <DataTable
              label={`Backups of ${guest.name}`}
              rows={items}
              columns={columns}
              getRowId={getRowId}
              defaultSort={NEWEST_FIRST}
              empty={
                isEmpty ? (
                  <EmptyState title="No backups" action={backUpButton}>
                    {note ?? 'A backup restores this guest even if its disks are lost.'}
                  </EmptyState>
                ) : (
                  'No backups on the readable storages'
                )
              }
            />
          </>
        )}
      </QueryBoundary>
    </Panel>
  )
}
