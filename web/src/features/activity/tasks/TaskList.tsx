import { useState } from 'react'
import { getTaskLog } from '../../guests/api.ts'
import type { TaskView } from '../../../contract/hubs.gen.ts'
import type { TaskLog } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { formatDuration, formatTimestamp } from '../../../lib/format.ts'
import { formatTaskType } from './taskNames.ts'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { statusAppearance } from '../../../components/statusAppearance.ts'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import './task-list.css'

const took = ({ startedAt, endedAt, state }: TaskView) =>
  endedAt === null ? state : `${state}, ${formatDuration((Date.parse(endedAt) - Date.parse(startedAt)) / 1_000)}`

/** Tasks with their logs, which are read when one is opened. */
export const TaskList = ({ cluster, tasks }: { cluster: string; tasks: readonly TaskView[] }) =>
  tasks.length === 0 ? (
    <p className="dim">Nothing runs, and nothing ran lately.</p>
  ) : (
    <ul className="task-list" aria-label="Tasks">
      {tasks.map((task) => (
        <Task key={task.upid} cluster={cluster} task={task} />
      ))}
    </ul>
  )

function Task({ cluster, task }: { cluster: string; task: TaskView }) {
  const [open, setOpen] = useState(false)
  const running = task.state === 'running'
  return (
    <li>
      <details onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>
          <StatusIcon {...(running ? { shape: 'spin', tone: 'info' } : statusAppearance(task.state))} label={task.state} />
          <span className="task-what">
            {formatTaskType(task.type)} {task.target}
          </span>
          <span className="task-when mono">
            {formatTimestamp(task.startedAt)} · {task.node} · {task.user} · {took(task)}
          </span>
        </summary>
        {task.state === 'failed' && task.exitStatus && <p className="task-exit">{task.exitStatus}</p>}
        {open && <Log cluster={cluster} upid={task.upid} />}
      </details>
    </li>
  )
}

function Log({ cluster, upid }: { cluster: string; upid: string }) {
  const asked = useAnswer(`log ${cluster} ${upid}`, () => getTaskLog(cluster, upid, 0))
  return (
    <QueryBoundary subject="log" query={asked}>
      {(log) => (
        <div className="task-log">
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard */}
          <pre tabIndex={0}>{log.lines.join('\n') || 'It wrote nothing.'}</pre>
          <Rest cluster={cluster} upid={upid} log={log} />
          {log.status === 'running' && (
            <button type="button" className="btn" disabled={asked.busy} onClick={asked.reload}>
              Read again
            </button>
          )}
        </div>
      )}
    </QueryBoundary>
  )
}

/** What did not fit the first page, a page at a time. */
function Rest({ cluster, upid, log }: { cluster: string; upid: string; log: TaskLog }) {
  const [open, setOpen] = useState(false)
  const next = log.next
  const asked = useAnswer(open && next !== null ? `log ${cluster} ${upid} ${next}` : null, () =>
    getTaskLog(cluster, upid, next ?? 0),
  )
  if (next === null) {
    return null
  }
  if (!open) {
    return (
      <button type="button" className="btn" onClick={() => setOpen(true)}>
        More lines
      </button>
    )
  }
  return (
    <QueryBoundary subject="log" query={asked}>
      {(more) => (
        <>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard */}
          <pre tabIndex={0}>{more.lines.join('\n')}</pre>
          <Rest cluster={cluster} upid={upid} log={more} />
        </>
      )}
    </QueryBoundary>
  )
}
