import { memo } from 'react'
import { formatTime, formatDate } from '../lib/format.ts'
import { StatusIcon } from './StatusIcon.tsx'
import { statusAppearance } from './statusAppearance.ts'

interface Props {
  readonly timestamp: string
  readonly severity: string
  readonly summary: string
  readonly subject: string
  /** Shown above when the row before is of another day. */
  readonly showDate?: boolean
}

export const EventRow = memo(function EventRow({ timestamp: at, severity, summary, subject: about, showDate: newDay = false }: Props) {
  return (
    <li className="event" data-severity={severity}>
      {newDay && <p className="event-day">{formatDate(at)}</p>}
      <time dateTime={at} title={at}>
        {formatTime(at)}
      </time>
      <StatusIcon {...statusAppearance(severity)} label={severity} />
      <span className="event-summary">{summary}</span>
      <span className="event-about">{about}</span>
    </li>
  )
})
