import { formatShortDate, formatUsd } from '../../lib/format.ts'

interface Props {
  readonly days: readonly { readonly day: string; readonly micros: number }[]
}

// Parsed as local time, so that the UTC date is displayed unchanged.
const formatDay = (day: string) => formatShortDate(`${day}T12:00:00`)

/** One bar per day, with text for screen readers. */
export function DailySpendingChart({ days }: Props) {
  const max = Math.max(...days.map(({ micros }) => micros), 0)
  return (
    <figure className="spending-chart" aria-label="Cost per day">
      <span className="spending-axis">{formatUsd(max)}</span>
      <ol>
        {days.map(({ day, micros }) => {
          const label = `${formatDay(day)}: ${formatUsd(micros)}`
          return (
            <li key={day} title={label}>
              {micros > 0 && <i style={{ height: `${(micros / max) * 100}%` }} />}
              <span className="sr-only">{label}</span>
            </li>
          )
        })}
      </ol>
      <div className="spending-axis" aria-hidden="true">
        <span>{days[0] && formatDay(days[0].day)}</span>
        <span>Today</span>
      </div>
    </figure>
  )
}
