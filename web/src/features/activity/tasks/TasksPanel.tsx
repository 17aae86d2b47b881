import { memo, useMemo } from 'react'
import type { TaskView } from '../../../contract/hubs.gen.ts'
import { formatDuration, formatTimestamp } from '../../../lib/format.ts'
import { formatTaskType } from './taskNames.ts'
import { useCluster } from '../../clusters/store.ts'
import { taskProgressKey, useTaskProgressStore } from './progressStore.ts'
import { useDataAvailability } from '../../clusters/useDataAvailability.ts'
import { UsageBar } from '../../../components/UsageBar.tsx'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { Loading, Notice } from '../../../components/Notice.tsx'
import { statusAppearance } from '../../../components/statusAppearance.ts'
import { DataUnavailable } from '../../../components/DataUnavailable.tsx'
import './tasks-panel.css'

const SHOWN = 50

const inOrder = (tasks: Iterable<TaskView>) =>
  [...tasks]
    .sort(
      (a, b) =>
        Number(b.state === 'running') - Number(a.state === 'running') ||
        Date.parse(b.startedAt) - Date.parse(a.startedAt),
    )
    .slice(0, SHOWN)

export default function TasksPanel() {
  const tasks = useCluster((cluster) => cluster.tasks)
  const key = useCluster((cluster) => cluster.key)
  const read = useCluster((cluster) => cluster.header.observedAt !== null)
  const { availability: sight, ...why } = useDataAvailability('canSeeNodes')
  const sorted = useMemo(() => (tasks ? inOrder(tasks.values()) : []), [tasks])
  if (sorted.length === 0 && (sight === 'hidden' || sight === 'blind')) {
    return <DataUnavailable subject="tasks" availability={sight} {...why} />
  }
  if (!tasks || key === null || !read) {
    return <Loading subject="tasks" lines={3} />
  }
  if (sorted.length === 0) {
    return (
      <Notice title="No tasks">
        <p>Nothing runs, and nothing ran lately.</p>
      </Notice>
    )
  }
  return (
    <ul className="tasks">
      {sorted.map((task) => (
        <TaskRow key={task.upid} cluster={key} task={task} />
      ))}
    </ul>
  )
}

const outcome = (task: TaskView, percent: number | null) => {
  if (task.state === 'running') {
    return percent === null ? 'running' : `${Math.floor(percent)}%`
  }
  const took = task.endedAt === null ? null : (Date.parse(task.endedAt) - Date.parse(task.startedAt)) / 1_000
  return task.state === 'ok' && took !== null ? formatDuration(took) : task.state
}

const TaskRow = memo(function TaskRow({ cluster, task }: { cluster: string; task: TaskView }) {
  const progress = useTaskProgressStore((state) => state.all.get(taskProgressKey(cluster, task.upid)))
  const running = task.state === 'running'
  const percent = running ? (progress?.percent ?? null) : null
  return (
    <li className="task" data-state={task.state}>
      <StatusIcon {...(running ? { shape: 'spin', tone: 'info' } : statusAppearance(task.state))} label={task.state} />
      <span className="cut">
        {formatTaskType(task.type)} {task.target}
      </span>
      <span className="task-outcome">{outcome(task, percent)}</span>
      <span className="task-about cut">
        {formatTimestamp(task.startedAt)} · {task.node} · {task.state === 'failed' ? task.exitStatus : task.user}
      </span>
      {percent !== null && (
        <UsageBar
          label={`Progress: ${formatTaskType(task.type)} ${task.target}`}
          fraction={percent / 100}
          warningThreshold={2}
          criticalThreshold={2}
        />
      )}
      {running && progress?.line && (
        <span className="task-line cut" title={progress.line}>
          {progress.line}
        </span>
      )}
    </li>
  )
})
