import { Badge } from '../../../components/status/Badge.tsx'
import type { Column } from '../../../components/table/DataTable.tsx'
import type { BackupJobView } from '../../../contract/rest.gen.ts'
import { formatCount, UNKNOWN } from '../../../lib/format.ts'
import { ActionButton } from '../../actions/buttons/ActionButton.tsx'
import { formatBackupTime } from '../formatBackupTime.ts'
import { formatRetention } from '../formatRetention.ts'
import '../coverage.css'

function describeSelection({ all, pool, exclude, node, guestCount }: BackupJobView): string {
  const parts = [
    formatCount(guestCount, 'guest'),
    pool !== null && `pool ${pool}`,
    all && (exclude.length > 0 ? `all except ${exclude.length}` : 'all'),
    node !== null && `on ${node}`,
  ]
  return parts.filter(Boolean).join(', ')
}

function Actions({ job, onEdit }: { readonly job: BackupJobView; readonly onEdit: () => void }) {
  const { id, name, cluster } = job
  const request = {
    title: `Run backup job "${name}"`,
    tool: 'run_backup_job',
    args: { job: id, cluster },
    confirmLabel: 'Run job',
  }
  return (
    <div className="inline backup-actions">
      <ActionButton cluster={cluster} request={request}>
        {job.onlyRootCanRun ? 'Show command to run…' : 'Run now…'}
      </ActionButton>
      <button
        type="button"
        className="btn"
        disabled={job.onlyRootCanEdit}
        title={
          job.onlyRootCanEdit
            ? 'Only root@pam can edit a job that writes to a folder. Edit it in Proxmox.'
            : undefined
        }
        onClick={onEdit}
      >
        Edit…
      </button>
    </div>
  )
}

/** Without `onEdit`, the table has no actions. */
export function getJobColumns(
  showCluster: boolean,
  onEdit: ((job: BackupJobView) => void) | null,
): readonly Column<BackupJobView>[] {
  const columns: readonly (Column<BackupJobView> | false)[] = [
    {
      id: 'status',
      header: 'Status',
      value: ({ enabled }) => Number(enabled),
      cell: ({ enabled }) => <Badge tone={enabled ? 'ok' : 'warn'}>{enabled ? 'Enabled' : 'Disabled'}</Badge>,
      width: 96,
    },
    {
      id: 'job',
      header: 'Job',
      value: ({ name }) => name,
      cell: ({ id, name }) => <span title={id}>{name}</span>,
      rowHeader: true,
      wrap: true,
    },
    showCluster && {
      id: 'cluster',
      header: 'Cluster',
      value: ({ cluster }) => cluster,
      width: 96,
      hideBelow: 'sm',
    },
    {
      id: 'schedule',
      header: 'Schedule (node time)',
      value: ({ schedule }) => schedule,
      width: 165,
      hideBelow: 'sm',
    },
    {
      id: 'nextRun',
      header: 'Next run',
      value: ({ nextRunAt }) => nextRunAt,
      cell: ({ nextRunAt }) => (nextRunAt ? formatBackupTime(nextRunAt) : UNKNOWN),
      width: 110,
      hideBelow: 'md',
    },
    { id: 'storage', header: 'Storage', value: ({ storage }) => storage, width: 96, hideBelow: 'sm' },
    {
      id: 'guests',
      header: 'Guests',
      value: ({ guestCount }) => guestCount,
      cell: describeSelection,
      width: 160,
      wrap: true,
      hideBelow: 'md',
    },
    {
      id: 'retention',
      header: 'Retention',
      value: ({ retention }) => (retention ? `Keeps ${formatRetention(retention)}` : 'Storage default'),
      width: 180,
      wrap: true,
      hideBelow: 'lg',
    },
    onEdit !== null && {
      id: 'actions',
      header: 'Actions',
      cell: (job) => <Actions job={job} onEdit={() => onEdit(job)} />,
      width: 190,
      wrap: true,
      align: 'right',
      hideHeader: true,
    },
  ]
  return columns.filter((column) => column !== false)
}
