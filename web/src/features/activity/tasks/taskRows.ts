import type { TaskState, TaskView } from '../../../contract/hubs.gen.ts'
import type { Cluster } from '../../clusters/clusterState.ts'
import { formatTaskType } from '../../clusters/taskNames.ts'

export interface TaskRow extends TaskView {
  readonly cluster: string
  readonly clusterName: string
  /** The type and target, such as "Backup db (102)". */
  readonly title: string
}

export const TASK_STATE_LABELS: Readonly<Record<TaskState, string>> = {
  running: 'Running',
  ok: 'OK',
  warning: 'Warning',
  failed: 'Failed',
  unknown: 'Unknown',
}

export function toTaskRow(
  task: TaskView,
  cluster: string,
  state: Cluster | undefined,
  actors: ReadonlyMap<string, string>,
): TaskRow {
  const guestName = state?.guests.get(Number(task.target))?.name
  const target = guestName ? `${guestName} (${task.target})` : task.target
  return {
    ...task,
    user: actors.get(task.upid) ?? task.user,
    cluster,
    clusterName: state?.header.name ?? cluster,
    title: `${formatTaskType(task.type)} ${target}`.trim(),
  }
}

/** Running tasks first, then the newest. */
export const compareTasks = (left: TaskView, right: TaskView): number =>
  Number(right.state === 'running') - Number(left.state === 'running') ||
  Date.parse(right.startedAt) - Date.parse(left.startedAt)

export const getTaskSeconds = ({ startedAt, endedAt }: TaskView): number | null =>
  endedAt === null ? null : (Date.parse(endedAt) - Date.parse(startedAt)) / 1_000
