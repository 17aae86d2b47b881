import { Link } from '@tanstack/react-router'
import { ChevronDown, ChevronUp } from 'lucide-react'
import { memo, useId, useState } from 'react'
import { Badge, type BadgeTone } from '../../../components/status/Badge.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../../components/status/statusAppearance.ts'
import type { ActivityRow } from '../../../contract/rest.gen.ts'
import { formatDate, formatTime } from '../../../lib/format.ts'
import { jobPath } from '../../../lib/routing/paths.ts'
import { buildPath } from '../../../lib/routing/urlPath.ts'
import { useHasRole } from '../../auth/store.ts'
import { RUN_RESULTS } from '../../safety/runResults.ts'
import TaskLog from '../tasks/TaskLog.tsx'

/** The sentence of the other statuses says it all. */
const BADGES: Readonly<Record<string, readonly [label: string, tone: BadgeTone]>> = {
  running: ['Running', 'info'],
  cancelled: ['Cancelled', 'neutral'],
  unknown: ['Result unknown', 'warn'],
  partlyDone: [RUN_RESULTS.partlyDone.label, RUN_RESULTS.partlyDone.tone],
  undone: ['Rolled back', 'warn'],
  awaitingApproval: ['Awaiting approval', 'warn'],
  denied: ['Denied', 'neutral'],
  withdrawn: ['Withdrawn', 'neutral'],
  expired: ['Expired', 'neutral'],
}

interface Props {
  readonly row: ActivityRow
  /** Shows the date above the row, for the first row of a day. */
  readonly showDate: boolean
  readonly clusterName: string | undefined
}

function Details({ row }: { readonly row: ActivityRow }) {
  const { cluster, auditId, tasks, taskTitles, events } = row
  const isAdmin = useHasRole('admin')
  const [upid, setUpid] = useState<string | null>(null)
  return (
    <div className="event-details">
      <ol>
        {events.map(({ id, at, summary }) => (
          <li key={id}>
            <time dateTime={at}>{formatTime(at)}</time> {summary}
          </li>
        ))}
      </ol>
      <div className="inline">
        {tasks.map((task) => (
          <button key={task} type="button" className="btn btn-small" onClick={() => setUpid(task)}>
            {taskTitles?.[task] ? `Show log: ${taskTitles[task]}` : 'Show log'}
          </button>
        ))}
        {isAdmin && auditId && (
          <Link className="link" to={buildPath('audit', auditId)}>
            View in audit log
          </Link>
        )}
      </div>
      {upid && cluster && <TaskLog cluster={cluster} upid={upid} onClose={() => setUpid(null)} />}
    </div>
  )
}

export const ActivityItem = memo(function ActivityItem({ row, showDate, clusterName }: Props) {
  const { at, severity, text, status, note, job } = row
  const isOperator = useHasRole('operator')
  const [isOpen, setOpen] = useState(false)
  const textId = useId()
  const badge = BADGES[status ?? '']
  return (
    <li className="event" data-severity={severity}>
      {showDate && <p className="event-day">{formatDate(at)}</p>}
      <time dateTime={at} title={at}>
        {formatTime(at)}
      </time>
      <StatusIcon {...statusAppearance(severity)} label={severity} />
      <span id={textId} className="event-summary">
        {text} {badge && <Badge tone={badge[1]}>{badge[0]}</Badge>}{' '}
        {job && isOperator && (
          <Link className="btn btn-small" to={jobPath(job)}>
            View report
          </Link>
        )}
      </span>
      {status && (
        <button
          type="button"
          className="btn btn-small btn-bare"
          aria-label="Details"
          aria-describedby={textId}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          <span className="event-toggle-label">Details</span>
          {isOpen ? <ChevronUp size={14} /> : <ChevronDown size={14} />}
        </button>
      )}
      {(clusterName || note) && (
        <span className="event-subject">{[clusterName, note].filter(Boolean).join(' · ')}</span>
      )}
      {isOpen && <Details row={row} />}
    </li>
  )
})
