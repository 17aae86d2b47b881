import { memo } from 'react'
import { formatDate, formatTime } from '../lib/format.ts'
import { StatusIcon } from './StatusIcon.tsx'
import { statusAppearance } from './statusAppearance.ts'

interface Props {
  readonly timestamp: string
  readonly severity: string
  readonly summary: string
  readonly subject: string
  /** Shows the date above the row, for the first event of a day. */
  readonly showDate?: boolean
}

export const EventRow = memo(function EventRow({
  timestamp,
  severity,
  summary,
  subject,
  showDate = false,
}: Props) {
  return (
    <li className="event" data-severity={severity}>
      {showDate && <p className="event-day">{formatDate(timestamp)}</p>}
      <time dateTime={timestamp} title={timestamp}>
        {formatTime(timestamp)}
      </time>
      <StatusIcon {...statusAppearance(severity)} label={severity} />
      <span className="event-summary">{summary}</span>
      <span className="event-subject">{subject}</span>
    </li>
  )
})
