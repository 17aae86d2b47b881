import { ChevronDown, ChevronUp } from 'lucide-react'
import { type KeyboardEvent, lazy, Suspense, useState } from 'react'
import { Badge } from '../../../components/status/Badge.tsx'
import { useNoticeStore } from '../../../lib/noticeStore.ts'
import {
  isRunFailure,
  isRunFinished,
  removeToolRuns,
  type ToolRun,
  useToolRunStore,
} from '../../actions/store.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { RunEntry } from './RunEntry.tsx'
import { NoticeEntry } from './TrayEntry.tsx'
import { useAnnouncement } from './useAnnouncement.ts'
import './task-tray.css'

const TaskLog = lazy(() => import('../tasks/TaskLog.tsx'))

/** Lets the shell keep the tray's area free, so that the tray never lies over the page. */
function reserveHeight(tray: HTMLElement): () => void {
  const { style } = document.documentElement
  const update = () => style.setProperty('--tray-height', `${tray.offsetHeight}px`)
  const observer = new ResizeObserver(update)
  observer.observe(tray)
  update()
  return () => {
    observer.disconnect()
    style.removeProperty('--tray-height')
  }
}

/** The closed tray shows the latest action, and the latest failure or else the latest one in progress. */
function selectHeadlines(runs: readonly ToolRun[]): readonly (ToolRun | undefined)[] {
  const [latest] = runs
  const failure = runs.find(isRunFailure)
  return [latest, failure && failure !== latest ? failure : runs.find((run) => !isRunFinished(run))]
}

function findCluster({ args, upid }: ToolRun): string {
  const clusters = Object.values(useClusterStore.getState().clusters)
  const owner = clusters.find(({ tasks }) => tasks.has(upid ?? '')) ?? clusters[0]
  return typeof args.cluster === 'string' ? args.cluster : (owner?.key ?? '')
}

/** The user's actions and the notices, newest first, in a bar at the bottom of the window. */
export function TaskTray() {
  const runsById = useToolRunStore((state) => state.runs)
  const notices = useNoticeStore((state) => state.notices)
  const announcement = useAnnouncement()
  const [isOpen, setOpen] = useState(false)
  const [logRun, setLogRun] = useState<ToolRun | null>(null)
  const runs = [...runsById.values()].reverse()
  const headlines = selectHeadlines(runs)
  const count = runs.length + notices.length
  if (isOpen && count === 0) {
    setOpen(false)
  }
  const closeOnEscape = ({ key }: KeyboardEvent) => key === 'Escape' && setOpen(false)
  return (
    <>
      <div className="sr-only" aria-live="polite" aria-atomic="true" data-testid="tray-announcement">
        {announcement}
      </div>
      {count > 0 && (
        <section
          ref={reserveHeight}
          className="tray"
          aria-label="Task tray"
          data-open={isOpen}
          onKeyDown={closeOnEscape}
        >
          <div className="tray-controls">
            {isOpen && runs.some(isRunFinished) && (
              <button type="button" className="btn btn-small" onClick={() => removeToolRuns(isRunFinished)}>
                Clear finished
              </button>
            )}
            <button
              type="button"
              className="btn btn-small btn-bare"
              aria-expanded={isOpen}
              onClick={() => setOpen(!isOpen)}
            >
              <span className="tray-label">Tasks</span>{' '}
              <Badge tone={runs.some(isRunFailure) ? 'bad' : 'neutral'}>{count}</Badge>
              {isOpen ? <ChevronDown size={16} /> : <ChevronUp size={16} />}
            </button>
          </div>
          <ul className="tray-list">
            {notices.toReversed().map((notice, index) => (
              <NoticeEntry key={notice.id} notice={notice} hidden={!isOpen && index > 0} />
            ))}
            {runs.map((run) => (
              <RunEntry
                key={run.id}
                run={run}
                hidden={!isOpen && !headlines.includes(run)}
                isOpen={isOpen}
                onShowLog={setLogRun}
              />
            ))}
          </ul>
        </section>
      )}
      {logRun?.upid && (
        <Suspense>
          <TaskLog cluster={findCluster(logRun)} upid={logRun.upid} onClose={() => setLogRun(null)} />
        </Suspense>
      )}
    </>
  )
}
