import { type ReactNode, useMemo } from 'react'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../../components/status/statusAppearance.ts'
import { UsageBar } from '../../../components/status/UsageBar.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import { formatDuration, formatTimestamp } from '../../../lib/format.ts'
import { taskProgressKey, useTaskProgressStore } from '../../clusters/taskProgressStore.ts'
import { getTaskSeconds, TASK_STATE_LABELS, type TaskRow } from './taskRows.ts'
import './task-list.css'

interface Props {
  readonly rows: readonly TaskRow[]
  readonly showCluster?: boolean
  readonly empty?: ReactNode
  readonly toolbar?: ReactNode
  /** Must be stable between renders. */
  readonly onOpenLog: (row: TaskRow) => void
}

const useProgress = ({ cluster, upid, state }: TaskRow) =>
  useTaskProgressStore(({ all }) =>
    state === 'running' ? all.get(taskProgressKey(cluster, upid)) : undefined,
  )

function TaskStatus({ row }: { readonly row: TaskRow }) {
  const percent = useProgress(row)?.percent ?? null
  if (percent !== null) {
    // Progress is never a warning, so the thresholds are set above 100%.
    return (
      <UsageBar
        label={`Progress: ${row.title}`}
        fraction={percent / 100}
        text={`${Math.floor(percent)}%`}
        warningThreshold={2}
        criticalThreshold={2}
      />
    )
  }
  const icon =
    row.state === 'running' ? ({ shape: 'spin', tone: 'info' } as const) : statusAppearance(row.state)
  return (
    <>
      <StatusIcon {...icon} /> {TASK_STATE_LABELS[row.state]}
    </>
  )
}

/** The last log line of a running task, or the exit status of one that did not succeed. */
function TaskMessage({ row }: { readonly row: TaskRow }) {
  const message = useProgress(row)?.line ?? (row.state === 'ok' ? null : row.exitStatus)
  return message && <span title={message}>{message}</span>
}

const clusterColumn: Column<TaskRow> = {
  id: 'cluster',
  header: 'Cluster',
  value: (row) => row.clusterName,
  width: 120,
  hideBelow: 'sm',
}

const createColumns = (showCluster: boolean, onOpenLog: Props['onOpenLog']): readonly Column<TaskRow>[] => [
  {
    id: 'task',
    header: 'Task',
    rowHeader: true,
    value: (row) => row.title,
    cell: (row) => (
      <button type="button" className="link task-link" title="Show log" onClick={() => onOpenLog(row)}>
        {row.title}
      </button>
    ),
  },
  {
    id: 'status',
    header: 'Status',
    value: (row) => row.state,
    cell: (row) => <TaskStatus row={row} />,
    width: 110,
  },
  {
    id: 'started',
    header: 'Started',
    value: (row) => Date.parse(row.startedAt),
    cell: (row) => formatTimestamp(row.startedAt),
    descFirst: true,
    width: 110,
  },
  {
    id: 'duration',
    header: 'Duration',
    value: getTaskSeconds,
    cell: (row) => formatDuration(getTaskSeconds(row)),
    align: 'right',
    descFirst: true,
    width: 90,
    hideBelow: 'md',
  },
  ...(showCluster ? [clusterColumn] : []),
  { id: 'node', header: 'Node', value: (row) => row.node, width: 110, hideBelow: 'sm' },
  { id: 'user', header: 'User', value: (row) => row.user, width: 170, hideBelow: 'md' },
  { id: 'message', header: 'Message', cell: (row) => <TaskMessage row={row} />, width: 240, hideBelow: 'sm' },
]

const getRowId = ({ cluster, upid }: TaskRow) => taskProgressKey(cluster, upid)
const getRowTone = ({ state }: TaskRow) => (state === 'failed' ? 'bad' : undefined)

export function TaskTable({
  rows,
  showCluster = false,
  empty = 'No recent tasks',
  toolbar,
  onOpenLog,
}: Props) {
  const columns = useMemo(() => createColumns(showCluster, onOpenLog), [showCluster, onOpenLog])
  return (
    <DataTable
      label="Tasks"
      rows={rows}
      columns={columns}
      getRowId={getRowId}
      rowTone={getRowTone}
      empty={empty}
      toolbar={toolbar}
    />
  )
}
