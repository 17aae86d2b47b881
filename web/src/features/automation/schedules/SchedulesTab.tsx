import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import { Menu } from '../../../components/overlays/Menu.tsx'
import { ConfirmDialog } from '../../../components/overlays/TitledDialog.tsx'
import { Badge } from '../../../components/status/Badge.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import type { ScheduleView } from '../../../contract/rest.gen.ts'
import { capitalize, formatTimestamp } from '../../../lib/format.ts'
import { navigate } from '../../../lib/routing/navigation.ts'
import type { PageProps } from '../../../lib/routing/pageProps.ts'
import { readJob } from '../../actions/jobs/jobCall.ts'
import { useTools } from '../../actions/useTools.ts'
import { useHasRole } from '../../auth/store.ts'
import { asSchema } from '../../tools/schema.ts'
import { deleteSchedule, setSchedulePaused, useSchedules } from './api.ts'
import { CreateScheduleDialog, type ScheduleDraft } from './CreateScheduleDialog.tsx'
import {
  describeArguments,
  describeJob,
  describeRunState,
  formatCall,
  RunStatusBadge,
  SNAPSHOT_TOOL,
} from './scheduleDisplay.tsx'

const SNAPSHOT_DRAFT: ScheduleDraft = { tool: SNAPSHOT_TOOL, args: { keep: 7 } }

const COLUMNS: readonly Column<ScheduleView>[] = [
  {
    id: 'action',
    header: 'Action',
    value: formatCall,
    cell: (row) => (
      <>
        {formatCall(row)}
        <ScheduleArguments schedule={row} />
        <ScheduleNote schedule={row} />
      </>
    ),
    rowHeader: true,
    wrap: true,
  },
  {
    id: 'schedule',
    header: 'Schedule',
    value: (row) => `${capitalize(row.description)} (${row.timeZone})`,
    wrap: true,
  },
  { id: 'next', header: 'Next run', value: (row) => row.nextRunAt, cell: renderNextRun, width: 170 },
  {
    id: 'last',
    header: 'Last run',
    value: (row) => row.lastRun && describeRunState(row.lastRun).label,
    cell: (row) => (row.lastRun ? <RunStatusBadge run={row.lastRun} /> : 'Never'),
    width: 110,
  },
  { id: 'creator', header: 'Created by', value: (row) => row.createdBy, width: 110, hideBelow: 'md' },
  { id: 'approver', header: 'Approved by', value: (row) => row.approvedBy, width: 110, hideBelow: 'lg' },
]

/** Lists the arguments that differ from the tool's defaults. */
function ScheduleArguments({ schedule }: { readonly schedule: ScheduleView }) {
  const tool = useTools().data?.find(({ name }) => name === schedule.tool)
  const job = readJob(schedule.tool, schedule.args)
  if (job) {
    return <div className="dim">{describeJob(job)}</div>
  }
  const { properties } = asSchema(tool?.schema)
  const args = Object.entries(schedule.args ?? {}).filter(
    ([name, value]) => value !== properties?.[name]?.default,
  )
  return <div className="dim">{describeArguments(Object.fromEntries(args))}</div>
}

/** Says why the schedule was stopped, what its run waits for, or which guests the last run left out. */
function ScheduleNote({ schedule }: { readonly schedule: ScheduleView }) {
  const { pausedReason, lastRun } = schedule
  const note = pausedReason ?? (isWaiting(schedule) ? lastRun?.message : lastRun?.warning)
  return note ? <div>{note}</div> : null
}

const isWaiting = ({ lastRun }: ScheduleView) => Boolean(lastRun?.waitingUntil)

function renderNextRun({ nextRunAt, paused, lastRun }: ScheduleView) {
  if (nextRunAt !== null) {
    return formatTimestamp(nextRunAt)
  }
  if (paused) {
    return <Badge tone="warn">Paused</Badge>
  }
  return <Badge>{lastRun?.status === 'running' ? 'None' : 'Finished'}</Badge>
}

/** Other pages link to `?new=TOOL&args=JSON` to open the dialog with these values. */
function readDraftFromUrl(): ScheduleDraft | null {
  const query = new URLSearchParams(location.search)
  const tool = query.get('new')
  if (tool === null) {
    return null
  }
  try {
    return { tool, args: { ...JSON.parse(query.get('args') ?? '{}') } }
  } catch {
    return { tool, args: {} }
  }
}

export default function SchedulesTab({ cluster }: PageProps) {
  const presets = [{ label: 'Create schedule…', draft: SNAPSHOT_DRAFT }]
  return <SchedulesPanel cluster={cluster} title="Schedules" presets={presets} />
}

interface PanelProps {
  readonly cluster: string
  readonly title: string
  /** Lists only the schedules of these tools. */
  readonly tools?: readonly string[]
  /** The buttons that create a schedule. The last one is the main button. */
  readonly presets: readonly { readonly label: string; readonly draft: ScheduleDraft }[]
}

export function SchedulesPanel({ cluster, title, tools, presets }: PanelProps) {
  const client = useQueryClient()
  const schedules = useSchedules(cluster)
  const isOperator = useHasRole('operator')
  const isAdmin = useHasRole('admin')
  const [draft, setDraft] = useState(readDraftFromUrl)
  const [deleting, setDeleting] = useState<ScheduleView | null>(null)
  const refresh = () => client.invalidateQueries({ queryKey: ['schedules'] })
  const { mutate: togglePaused, error: pauseError } = useMutation({
    mutationFn: ({ id, paused }: ScheduleView) => setSchedulePaused(id, !paused),
    onSuccess: refresh,
  })

  const hasOwn = schedules.data?.items.some(({ isOwn }) => isOwn) ?? false
  const columns = useMemo((): readonly Column<ScheduleView>[] => {
    const canResume = (row: ScheduleView) =>
      row.pausedReason === null && (isAdmin || (isOperator && row.isOwn))
    const actions: Column<ScheduleView> = {
      id: 'actions',
      header: 'Actions',
      hideHeader: true,
      width: 56,
      cell: (row) =>
        (isOperator || row.isOwn) && (
          <Menu
            label={`Actions for ${formatCall(row)}`}
            items={() => [
              (row.paused ? canResume(row) : row.nextRunAt !== null || isWaiting(row)) && {
                label: row.paused ? 'Resume schedule' : 'Pause schedule',
                onSelect: () => togglePaused(row),
              },
              { label: 'Delete schedule…', danger: true, onSelect: () => setDeleting(row) },
            ]}
          />
        ),
    }
    return isOperator || hasOwn ? [...COLUMNS, actions] : COLUMNS
  }, [isOperator, isAdmin, hasOwn, togglePaused])

  const closeDraft = () => {
    setDraft(null)
    if (location.search !== '') {
      navigate(location.pathname, true)
    }
  }
  const rows = schedules.data?.items.filter(({ tool }) => !tools || tools.includes(tool)) ?? []
  const buttons = presets.map((preset) => (
    <button
      key={preset.label}
      type="button"
      className={preset === presets.at(-1) ? 'btn btn-small btn-strong' : 'btn btn-small'}
      onClick={() => setDraft(preset.draft)}
    >
      {preset.label}
    </button>
  ))
  return (
    <Panel title={title} actions={isOperator && (rows.length > 0 || schedules.isError) && buttons} flush>
      <ErrorMessage error={pauseError} />
      <QueryBoundary subject="schedules" query={schedules}>
        {() => (
          <DataTable
            label={title}
            rows={rows}
            columns={columns}
            getRowId={(row) => row.id}
            stackOnPhone
            empty={
              <EmptyState title="No schedules" action={isOperator && <div className="inline">{buttons}</div>}>
                A schedule repeats an action, such as a nightly snapshot or a weekly update, on one approval.
              </EmptyState>
            }
          />
        )}
      </QueryBoundary>
      {isOperator && draft && <CreateScheduleDialog cluster={cluster} draft={draft} onClose={closeDraft} />}
      {deleting && <DeleteDialog schedule={deleting} onDeleted={refresh} onClose={() => setDeleting(null)} />}
    </Panel>
  )
}

interface DeleteDialogProps {
  readonly schedule: ScheduleView
  readonly onDeleted: () => Promise<void>
  readonly onClose: () => void
}

function DeleteDialog({ schedule, onDeleted, onClose }: DeleteDialogProps) {
  const remove = useMutation({
    mutationFn: () => deleteSchedule(schedule.id),
    onSuccess: () => onDeleted().then(onClose),
  })
  return (
    <ConfirmDialog
      title="Delete schedule?"
      confirmLabel="Delete schedule"
      busyLabel="Deleting…"
      busy={remove.isPending}
      error={remove.error}
      onConfirm={() => remove.mutate()}
      onClose={onClose}
    >
      <p>
        {formatCall(schedule)}, {schedule.description}. Its approval will be revoked. The snapshots and
        backups that it created are kept.
      </p>
    </ConfirmDialog>
  )
}
