import { useInfiniteQuery } from '@tanstack/react-query'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { formatDuration, formatTimestamp } from '../../../lib/format.ts'
import { getTaskLog } from './api.ts'
import { TaskFailure } from './TaskFailure.tsx'
import { getTaskSeconds, TASK_STATE_LABELS, type TaskRow } from './taskRows.ts'

interface Props {
  readonly cluster: string
  readonly upid: string
  /** Undefined if the task is no longer in the list of recent tasks. */
  readonly task: TaskRow | undefined
  readonly onClose: () => void
}

const POLL_MS = 3_000

function describeTask(task: TaskRow): string {
  const seconds = getTaskSeconds(task)
  const duration = seconds === null ? null : formatDuration(seconds)
  return [TASK_STATE_LABELS[task.state], formatTimestamp(task.startedAt), duration, task.node, task.user]
    .filter(Boolean)
    .join(' · ')
}

/** Shows a task's log page by page, and refreshes it while the task runs. */
export function TaskLogDialog({ cluster, upid, task, onClose }: Props) {
  const log = useInfiniteQuery({
    queryKey: ['taskLog', cluster, upid],
    queryFn: ({ pageParam }) => getTaskLog(cluster, upid, pageParam),
    initialPageParam: 0,
    getNextPageParam: (page) => page.next,
    refetchInterval: ({ state }) => {
      const lastPage = state.data?.pages.at(-1)
      return lastPage?.status === 'running' && lastPage.next === null && !state.error ? POLL_MS : false
    },
  })
  const explanation = log.data?.pages[0]?.explanation
  return (
    <TitledDialog title={task ? `Task log: ${task.title}` : 'Task log'} wide onClose={onClose}>
      <div className="stack">
        {task && <p className="dim">{describeTask(task)}</p>}
        {task?.state === 'failed' && task.exitStatus && <p className="text-bad">{task.exitStatus}</p>}
        {explanation && <TaskFailure cluster={cluster} node={upid.split(':')[1]} explanation={explanation} />}
        <QueryBoundary subject="the task log" query={log}>
          {({ pages }) => (
            <pre className="task-log">{pages.flatMap(({ lines }) => lines).join('\n') || 'No output'}</pre>
          )}
        </QueryBoundary>
        {log.hasNextPage && (
          <div className="inline">
            <button
              type="button"
              className="btn"
              disabled={log.isFetching}
              onClick={() => void log.fetchNextPage()}
            >
              Load more lines
            </button>
          </div>
        )}
      </div>
    </TitledDialog>
  )
}
