import { Link } from '@tanstack/react-router'
import { Badge } from '../../components/Badge.tsx'
import type { Column } from '../../components/DataTable.tsx'
import { Elapsed } from '../../components/Elapsed.tsx'
import type { BackupResult, GuestBackupCoverage } from '../../contract/rest.gen.ts'
import { formatBytes, UNKNOWN } from '../../lib/format.ts'
import { guestPath, scopedPath } from '../../lib/paths.ts'
import { useRunningAction } from '../actions/useRunningAction.ts'
import { formatGuestId } from '../clusters/resources/guestFacts.ts'
import { useClusterStore } from '../clusters/store.ts'
import { BackUpButton } from './BackUpButton.tsx'
import { BACKUP_STATES, getBackupTime } from './backupStates.ts'
import { CalendarStrip } from './CalendarStrip.tsx'
import { FixButton } from './FixButton.tsx'
import { formatBackupTime } from './formatBackupTime.ts'
import type { AddToJobTarget } from './jobs/AddToJobDialog.tsx'

interface CellProps {
  readonly item: GuestBackupCoverage
}

type AddToJob = (target: AddToJobTarget) => void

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

/** The reason for the state, followed by the causes that it does not mention. */
function Details({ item: { state, reason, causes } }: CellProps) {
  const summary = state === 'none' ? null : reason
  const messages = causes.map(({ message }) => message).filter((message) => !summary?.includes(message))
  return (
    <ul className="backup-causes">
      {(summary === null ? messages : [summary, ...messages]).map((message) => (
        <li key={message}>{message}</li>
      ))}
    </ul>
  )
}

function TargetCell({ item: { storage, sizeBytes } }: CellProps) {
  return (
    <>
      <div>{storage ?? UNKNOWN}</div>
      {sizeBytes !== null && <div className="dim">{formatBytes(sizeBytes)}</div>}
    </>
  )
}

const formatOptionalTime = (at: string | null) => (at ? formatBackupTime(at) : UNKNOWN)

function ActionCell({ item, onAddToJob }: CellProps & { readonly onAddToJob: AddToJob }) {
  const runningAction = useRunningAction(item.cluster, item.vmid)
  return (
    runningAction ?? (
      <div className="inline backup-actions">
        <FixButton item={item} onAddToJob={onAddToJob} />
        <BackUpButton cluster={item.cluster} vmid={item.vmid} />
      </div>
    )
  )
}

const ClusterCell = ({ item }: CellProps) =>
  useClusterStore(({ clusters }) => clusters[item.cluster]?.header.name ?? item.cluster)

/** Without `onAddToJob`, the table has no actions. */
export function getCoverageColumns(
  showCluster: boolean,
  onAddToJob: AddToJob | null,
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
      alwaysVisible: true,
    },
    {
      id: 'id',
      header: 'ID',
      value: ({ vmid }) => vmid,
      cell: formatGuestId,
      width: 76,
      defaultHidden: true,
    },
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
      cell: ({ lastBackupAt }) => formatOptionalTime(lastBackupAt),
      width: 108,
      defaultHidden: true,
    },
    {
      id: 'calendar',
      header: 'Last 30 days',
      cell: ({ calendar }) => <CalendarStrip calendar={calendar} />,
      width: 204,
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
      defaultHidden: true,
    },
    {
      id: 'target',
      header: 'Target, size',
      value: ({ storage }) => storage,
      cell: (item) => <TargetCell item={item} />,
      width: 96,
      hideBelow: 'lg',
    },
    {
      id: 'verified',
      header: 'Verified',
      value: ({ lastVerifiedAt }) => lastVerifiedAt,
      cell: ({ lastVerifiedAt }) => formatOptionalTime(lastVerifiedAt),
      width: 108,
      defaultHidden: true,
    },
    {
      id: 'restoreTest',
      header: 'Restore test',
      value: ({ lastRestoreTestAt }) => lastRestoreTestAt,
      cell: ({ lastRestoreTestAt }) => formatOptionalTime(lastRestoreTestAt),
      width: 108,
      hideBelow: 'lg',
    },
    {
      id: 'copies',
      header: 'Copies',
      value: ({ state, copies }) => (state === 'unknown' && copies === 0 ? null : copies),
      width: 72,
      align: 'right',
      defaultHidden: true,
    },
    {
      id: 'result',
      header: 'Result',
      value: ({ lastResult }) => lastResult,
      cell: (item) => <ResultCell item={item} />,
      width: 108,
      hideBelow: 'md',
    },
    {
      id: 'details',
      header: 'Details',
      cell: (item) => <Details item={item} />,
      width: 200,
      wrap: true,
      hideBelow: 'sm',
    },
    onAddToJob !== null && {
      id: 'actions',
      header: 'Actions',
      cell: (item) => <ActionCell item={item} onAddToJob={onAddToJob} />,
      width: 136,
      wrap: true,
      align: 'right',
      hideHeader: true,
    },
  ]
  return columns.filter((column) => column !== false)
}
