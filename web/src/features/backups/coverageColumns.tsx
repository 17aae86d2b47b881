import { Link } from '@tanstack/react-router'
import { Badge } from '../../components/Badge.tsx'
import type { Column } from '../../components/DataTable.tsx'
import type { BackupResult, GuestBackupCoverage } from '../../contract/rest.gen.ts'
import { formatBytes, UNKNOWN } from '../../lib/format.ts'
import { guestPath, scopedPath } from '../../lib/paths.ts'
import { useRunningAction } from '../actions/useRunningAction.ts'
import { useClusterStore } from '../clusters/store.ts'
import { Elapsed } from '../guests/Elapsed.tsx'
import { formatGuestId } from '../guests/guestFacts.ts'
import { BackUpButton } from './BackUpButton.tsx'
import { BACKUP_STATES, getBackupTime } from './backupStates.ts'
import { formatBackupTime } from './formatBackupTime.ts'

interface CellProps {
  readonly item: GuestBackupCoverage
}

const RESULT_LABELS: Readonly<Record<BackupResult, string>> = {
  ok: 'Succeeded',
  failed: 'Failed',
  running: 'Running…',
}

function ResultCell({ item }: CellProps) {
  if (item.lastResult === null) {
    return UNKNOWN
  }
  const label = RESULT_LABELS[item.lastResult]
  if (item.lastTask === null) {
    return label
  }
  const url = `${scopedPath(item.cluster, 'tasks')}?${new URLSearchParams({ upid: item.lastTask })}`
  return (
    <Link className={item.lastResult === 'failed' ? 'link text-bad' : 'link'} to={url} href={url}>
      {label} (log)
    </Link>
  )
}

function ActionCell({ item }: CellProps) {
  const runningAction = useRunningAction(item.cluster, item.vmid)
  return runningAction ?? <BackUpButton cluster={item.cluster} vmid={item.vmid} />
}

const ClusterCell = ({ item }: CellProps) =>
  useClusterStore(({ clusters }) => clusters[item.cluster]?.header.name ?? item.cluster)

export function getCoverageColumns(
  showCluster: boolean,
  showActions: boolean,
): readonly Column<GuestBackupCoverage>[] {
  const columns: readonly (Column<GuestBackupCoverage> | false)[] = [
    {
      id: 'status',
      header: 'Status',
      value: ({ state }) => BACKUP_STATES[state].rank,
      cell: ({ state, reason }) => (
        <Badge tone={BACKUP_STATES[state].tone} title={reason ?? undefined}>
          {BACKUP_STATES[state].label}
        </Badge>
      ),
      width: 108,
    },
    {
      id: 'name',
      header: 'Guest',
      value: ({ name }) => name,
      cell: ({ cluster, vmid, name }) => <Link to={`${guestPath(cluster, vmid)}/backups`}>{name}</Link>,
      rowHeader: true,
    },
    { id: 'id', header: 'ID', value: ({ vmid }) => vmid, cell: formatGuestId, width: 76, hideBelow: 'sm' },
    showCluster && {
      id: 'cluster',
      header: 'Cluster',
      value: ({ cluster }) => cluster,
      cell: (item) => <ClusterCell item={item} />,
      width: 96,
      hideBelow: 'sm',
    },
    {
      id: 'lastBackup',
      header: 'Last backup',
      value: getBackupTime,
      cell: ({ lastBackupAt }) => (lastBackupAt ? formatBackupTime(lastBackupAt) : UNKNOWN),
      width: 108,
      hideBelow: 'md',
    },
    {
      id: 'age',
      header: 'Age',
      value: (item) => {
        const time = getBackupTime(item)
        return time === null ? null : -time
      },
      cell: ({ lastBackupAt }) => (lastBackupAt ? <Elapsed since={lastBackupAt} /> : UNKNOWN),
      width: 72,
      align: 'right',
      descFirst: true,
      hideBelow: 'sm',
    },
    {
      id: 'size',
      header: 'Size',
      value: ({ sizeBytes }) => sizeBytes,
      cell: ({ sizeBytes }) => formatBytes(sizeBytes),
      width: 80,
      align: 'right',
      descFirst: true,
      hideBelow: 'md',
    },
    { id: 'target', header: 'Target', value: ({ storage }) => storage, width: 88, hideBelow: 'md' },
    {
      id: 'copies',
      header: 'Copies',
      value: ({ state, copies }) => (state === 'unknown' && copies === 0 ? null : copies),
      width: 72,
      align: 'right',
      hideBelow: 'lg',
      defaultHidden: showCluster,
    },
    {
      id: 'result',
      header: 'Result',
      value: ({ lastResult }) => lastResult,
      cell: (item) => <ResultCell item={item} />,
      width: 108,
      hideBelow: 'sm',
    },
    {
      id: 'details',
      header: 'Details',
      cell: ({ state, reason }) => (state === 'none' ? null : reason),
      width: 250,
      wrap: true,
      hideBelow: 'lg',
    },
    showActions && {
      id: 'actions',
      header: 'Actions',
      cell: (item) => <ActionCell item={item} />,
      width: 136,
      wrap: true,
      align: 'right',
      hideHeader: true,
    },
  ]
  return columns.filter((column) => column !== false)
}
