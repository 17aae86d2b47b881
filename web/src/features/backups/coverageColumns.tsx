import { Link } from '@tanstack/react-router'
import { Elapsed } from '../../components/Elapsed.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import type { Column } from '../../components/table/DataTable.tsx'
import type { BackupTargetCoverage, GuestBackupCoverage } from '../../contract/rest.gen.ts'
import { formatBytes, formatCount, UNKNOWN } from '../../lib/format.ts'
import { guestPath, scopedPath } from '../../lib/routing/paths.ts'
import { formatGuest } from '../actions/resourceActions.ts'
import { useRunningAction } from '../actions/runs/useRunningAction.ts'
import { formatGuestId } from '../clusters/resources/guestFacts.ts'
import { useClusterStore } from '../clusters/store.ts'
import { BackUpButton } from './BackUpButton.tsx'
import { BACKUP_STATES, getBackupTime, RESULT_LABELS } from './backupStates.ts'
import { CalendarStrip } from './CalendarStrip.tsx'
import { FixButton } from './FixButton.tsx'
import { formatBackupTime } from './formatBackupTime.ts'
import type { AddToJobTarget } from './jobs/AddToJobDialog.tsx'

interface CellProps {
  readonly item: GuestBackupCoverage
}

type AddToJob = (target: AddToJobTarget) => void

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
function Details({ item: { state, reason, protectionReason, lastError, causes } }: CellProps) {
  // The badge already says that there is no backup.
  const details = state === 'none' ? [] : [reason, protectionReason, lastError]
  const summaries = [...new Set(details)].filter((text) => text !== null)
  const messages = causes
    .map(({ message }) => message)
    .filter((message) => !summaries.some((summary) => summary.includes(message)))
  return (
    <ul className="backup-causes">
      {[...summaries, ...messages].map((message) => (
        <li key={message}>{message}</li>
      ))}
    </ul>
  )
}

function TargetStatus({ target }: { readonly target: BackupTargetCoverage }) {
  const { protection, lastBackupAt, lastResult } = target
  const { label, tone } = BACKUP_STATES[protection]
  const showsAge = lastBackupAt !== null && (protection === 'ok' || protection === 'overdue')
  return (
    <>
      <span className={protection === 'ok' ? 'dim' : `text-${tone}`}>
        {showsAge ? <Elapsed since={lastBackupAt} /> : label.toLowerCase()}
        {showsAge && protection === 'overdue' && ', overdue'}
      </span>
      {lastResult === 'failed' && <span className="text-bad">, failed</span>}
    </>
  )
}

const describeTarget = ({ jobs, copies }: BackupTargetCoverage) =>
  `${formatCount(copies, 'backup')}. ${jobs.length > 0 ? `Job: ${jobs.join(', ')}` : 'No job'}`

function TargetsCell({ item: { targets } }: CellProps) {
  if (targets.length === 0) {
    return UNKNOWN
  }
  return (
    <ul className="backup-causes">
      {targets.map((target) => (
        <li key={target.storage} title={describeTarget(target)}>
          {target.storage}: <TargetStatus target={target} />
        </li>
      ))}
    </ul>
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
      header: 'Protection',
      // Among equally protected guests, a failed attempt comes first.
      value: ({ protection, state }) => BACKUP_STATES[protection].rank * 10 + BACKUP_STATES[state].rank,
      cell: ({ protection, protectionReason }) => (
        <Badge tone={BACKUP_STATES[protection].tone} title={protectionReason ?? undefined}>
          {BACKUP_STATES[protection].label}
        </Badge>
      ),
      width: 108,
    },
    {
      id: 'name',
      header: 'Guest',
      value: ({ name }) => name,
      cell: ({ cluster, vmid, name }) => (
        <Link to={`${guestPath(cluster, vmid)}/backups`}>{formatGuest({ name, vmid })}</Link>
      ),
      wrap: true,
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
      header: 'Targets',
      value: ({ storage }) => storage,
      cell: (item) => <TargetsCell item={item} />,
      width: 150,
      wrap: true,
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
      header: 'Last attempt',
      value: ({ lastResult }) => lastResult,
      cell: (item) => <ResultCell item={item} />,
      width: 120,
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
