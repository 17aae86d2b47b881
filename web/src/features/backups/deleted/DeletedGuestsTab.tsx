import { Link } from '@tanstack/react-router'
import { useMemo, useState } from 'react'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { type Column, DataTable, type Sort } from '../../../components/table/DataTable.tsx'
import type { DeletedGuest } from '../../../contract/rest.gen.ts'
import { formatBytes } from '../../../lib/format.ts'
import type { PageProps } from '../../../lib/routing/pageProps.ts'
import { guestPath } from '../../../lib/routing/paths.ts'
import { ActionButton } from '../../actions/buttons/ActionButton.tsx'
import { useActionsBlocked } from '../../actions/permissions/useActionsBlocked.ts'
import { formatGuest } from '../../actions/resourceActions.ts'
import { useHasRole, useHasWholeClusters } from '../../auth/store.ts'
import { formatBackupTime } from '../formatBackupTime.ts'
import { RestoreDeletedDialog } from './RestoreDeletedDialog.tsx'
import { useDeletedGuests } from './useDeletedGuests.ts'

const NEWEST_FIRST: Sort = { id: 'deleted', desc: true }

interface ActionsProps {
  readonly guest: DeletedGuest
  readonly onRestore: (guest: DeletedGuest) => void
}

function RestoreAction({ guest, onRestore }: ActionsProps) {
  const isOperator = useHasRole('operator')
  const blockedReason = useActionsBlocked()
  if (guest.restoredVmid !== null) {
    const path = guestPath(guest.cluster, guest.restoredVmid)
    return (
      <Link to={path} href={path}>
        Restored as {formatGuest({ name: guest.name, vmid: guest.restoredVmid })}
      </Link>
    )
  }
  if (guest.isBackupMissing) {
    return <span className="dim">Backup is gone</span>
  }
  return (
    isOperator && (
      <button
        type="button"
        className="btn"
        disabled={blockedReason !== null}
        title={blockedReason ?? undefined}
        onClick={() => onRestore(guest)}
      >
        Restore…
      </button>
    )
  )
}

function Actions({ guest, onRestore }: ActionsProps) {
  const hasWholeClusters = useHasWholeClusters()
  const { id, cluster, volume, isBackupMissing } = guest
  if (volume === null) {
    return <span className="dim">Cannot be restored</span>
  }
  const request = {
    title: isBackupMissing
      ? `Remove ${formatGuest(guest)} from the list`
      : `Delete the final backup of ${formatGuest(guest)}`,
    confirmLabel: isBackupMissing ? 'Remove entry' : 'Delete backup',
    tool: 'delete_final_backup',
    args: { id, cluster },
  }
  return (
    <span className="inline">
      <RestoreAction guest={guest} onRestore={onRestore} />
      {hasWholeClusters && (
        <ActionButton cluster={cluster} request={request} danger>
          {request.confirmLabel}…
        </ActionButton>
      )}
    </span>
  )
}

const CLUSTER_COLUMN: Column<DeletedGuest> = {
  id: 'cluster',
  header: 'Cluster',
  value: ({ cluster }) => cluster,
  width: 110,
  hideBelow: 'sm',
}

const COLUMNS: readonly Column<DeletedGuest>[] = [
  { id: 'guest', header: 'Guest', value: formatGuest, rowHeader: true, wrap: true },
  {
    id: 'deleted',
    header: 'Deleted',
    value: ({ deletedAt }) => Date.parse(deletedAt),
    cell: ({ deletedAt, deletedBy }) => `${formatBackupTime(deletedAt)} by ${deletedBy}`,
    descFirst: true,
    hideBelow: 'sm',
  },
  { id: 'node', header: 'Node', value: ({ node }) => node, width: 110, hideBelow: 'md' },
  {
    id: 'backup',
    header: 'Final backup',
    value: ({ backupBytes }) => backupBytes,
    cell: ({ volume, backupBytes, isBackupMissing, lostDisks = [] }) =>
      volume === null || isBackupMissing ? (
        'None'
      ) : (
        <span title={volume}>
          {formatBytes(backupBytes)} on {volume.split(':')[0]}
          {lostDisks.length > 0 && <span className="text-warn">, without {lostDisks.join(', ')}</span>}
        </span>
      ),
    hideBelow: 'sm',
  },
]

const getRowId = ({ id }: DeletedGuest) => id

export default function DeletedGuestsTab({ cluster }: PageProps) {
  const guests = useDeletedGuests(cluster)
  const [restoring, setRestoring] = useState<DeletedGuest | null>(null)
  const columns = useMemo<readonly Column<DeletedGuest>[]>(
    () => [
      ...COLUMNS,
      ...(cluster === '' ? [CLUSTER_COLUMN] : []),
      {
        id: 'actions',
        header: 'Actions',
        cell: (guest) => <Actions guest={guest} onRestore={setRestoring} />,
        wrap: true,
      },
    ],
    [cluster],
  )
  return (
    <>
      <QueryBoundary query={guests} subject="deleted guests">
        {({ items }) => (
          <DataTable
            label="Recently deleted"
            rows={items}
            columns={columns}
            getRowId={getRowId}
            defaultSort={NEWEST_FIRST}
            empty={
              <EmptyState title="No deleted guests">
                A guest that you delete with a final backup can be restored here.
              </EmptyState>
            }
          />
        )}
      </QueryBoundary>
      {restoring && <RestoreDeletedDialog guest={restoring} onClose={() => setRestoring(null)} />}
    </>
  )
}
