import { useMemo } from 'react'
import { Badge, type BadgeTone } from '../../../components/status/Badge.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import type { PbsJobStatus, PbsJobType, PbsJobView, PbsServerView } from '../../../contract/rest.gen.ts'
import { capitalize, formatTimestamp, UNKNOWN } from '../../../lib/format.ts'
import { ActionButton } from '../../actions/buttons/ActionButton.tsx'
import { formatRetention } from '../formatRetention.ts'

const titlePrefixes: Readonly<Record<PbsJobType, string>> = {
  verify: 'verify job',
  prune: 'prune job',
  sync: 'sync job',
  gc: 'garbage collection of',
}

const statuses: Readonly<Record<PbsJobStatus, { label: string; tone: BadgeTone }>> = {
  ok: { label: 'OK', tone: 'ok' },
  warning: { label: 'Warnings', tone: 'warn' },
  failed: { label: 'Failed', tone: 'bad' },
  overdue: { label: 'Overdue', tone: 'warn' },
  running: { label: 'Running', tone: 'info' },
  pending: { label: 'Not run yet', tone: 'neutral' },
  disabled: { label: 'Disabled', tone: 'neutral' },
  unknown: { label: 'Unknown', tone: 'warn' },
  paused: { label: 'Paused', tone: 'neutral' },
  skipped: { label: 'Skipped', tone: 'neutral' },
}

const disabledReasons: Readonly<Partial<Record<PbsJobStatus, string>>> = {
  running: 'The job is already running.',
  disabled: 'The job is disabled.',
}

const getTitle = (job: PbsJobView) => `${titlePrefixes[job.type]} ${job.id}`

const formatOptionalTime = (at: string | null) => (at ? formatTimestamp(at) : UNKNOWN)

const getColumns = (server: string): readonly Column<PbsJobView>[] => [
  { id: 'job', header: 'Job', value: (job) => capitalize(getTitle(job)), rowHeader: true, wrap: true },
  {
    id: 'status',
    header: 'Status',
    value: (job) => job.status,
    cell: ({ status, lastResult, reason }) => (
      <span>
        <Badge tone={statuses[status].tone}>{statuses[status].label}</Badge>
        {status === 'failed' && ` ${lastResult}`}
        {reason && ` ${capitalize(reason)}`}
      </span>
    ),
    wrap: true,
    width: 260,
  },
  {
    id: 'details',
    header: 'Datastore',
    value: ({ type, datastore, namespace, details }) =>
      [
        namespace ? `${datastore}/${namespace}` : datastore,
        type === 'prune' && details ? `keeps ${formatRetention(details)}` : details,
      ]
        .filter(Boolean)
        .join(': '),
    wrap: true,
    width: 240,
    hideBelow: 'md',
  },
  { id: 'schedule', header: 'Schedule', value: (job) => job.schedule ?? 'None', width: 110, hideBelow: 'lg' },
  {
    id: 'last',
    header: 'Last run',
    value: (job) => job.lastRunAt,
    cell: (job) => formatOptionalTime(job.lastRunAt),
    width: 150,
    hideBelow: 'sm',
  },
  {
    id: 'next',
    header: 'Next run',
    value: (job) => job.nextRunAt,
    cell: (job) => formatOptionalTime(job.nextRunAt),
    width: 150,
    hideBelow: 'md',
  },
  {
    id: 'actions',
    header: 'Actions',
    hideHeader: true,
    cell: (job) => (
      <ActionButton
        cluster=""
        disabledReason={disabledReasons[job.status]}
        request={{
          title: `Start ${getTitle(job)}`,
          tool: 'run_pbs_job',
          args: { server, type: job.type, job: job.id },
          confirmLabel: 'Run job',
        }}
      >
        Run now
      </ActionButton>
    ),
    align: 'right',
    width: 110,
  },
]

export function JobTable({ server }: { readonly server: PbsServerView }) {
  const columns = useMemo(() => getColumns(server.key), [server.key])
  return (
    <>
      <DataTable
        stackOnPhone
        label={`Jobs of ${server.name}`}
        rows={server.jobs}
        columns={columns}
        getRowId={(job) => `${job.type} ${job.id}`}
        empty="No jobs"
      />
      {server.jobErrors.map((error) => (
        <p key={error} className="text-warn">
          {error}
        </p>
      ))}
    </>
  )
}
