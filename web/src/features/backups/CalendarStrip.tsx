import type { BackupCalendar } from '../../contract/rest.gen.ts'
import './coverage.css'

const DAY_MS = 86_400_000

const MARKS: Readonly<Record<string, string>> = {
  v: 'Verified',
  b: 'Backed up',
  d: 'Damaged',
  f: 'Failed',
  '-': 'No stored backup',
  '?': 'Unknown',
}

/** One mark per day, oldest first. The marks differ in shape as well as in color. */
export function CalendarStrip({ calendar: { lastDay, days } }: { readonly calendar: BackupCalendar }) {
  const marks = [...days].map((mark, index) => ({
    mark,
    date: new Date(Date.parse(lastDay) - (days.length - 1 - index) * DAY_MS).toISOString().slice(0, 10),
  }))
  const summary = Object.entries(MARKS)
    .map(([mark, label]) => ({ label, count: marks.filter((day) => day.mark === mark).length }))
    .filter(({ count }) => count > 0)
    .map(({ label, count }) => `${label}: ${count}`)
  return (
    <span
      className="backup-calendar"
      role="img"
      aria-label={`Last ${days.length} days. ${summary.join(', ')}`}
    >
      {marks.map(({ mark, date }) => (
        <i key={date} data-mark={mark} title={`${date}: ${MARKS[mark]}`} />
      ))}
    </span>
  )
}

export function CalendarLegend() {
  return (
    <p className="inline dim">
      {Object.entries(MARKS).map(([mark, label]) => (
        <span key={mark} className="backup-legend">
          <span className="backup-calendar">
            <i data-mark={mark} />
          </span>
          {label}
        </span>
      ))}
    </p>
  )
}
