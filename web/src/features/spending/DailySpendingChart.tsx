import { formatUsd } from '../../lib/format.ts'

interface Props {
  readonly days: readonly { readonly day: string; readonly micros: number }[]
}

const said = (day: string) =>
  new Date(`${day}T00:00:00Z`).toLocaleDateString('en', { day: 'numeric', month: 'short', timeZone: 'UTC' })

/** A bar a day, with what it says beside it for whoever cannot see bars. */
export function DailySpendingChart({ days }: Props) {
  const top = Math.max(...days.map(({ micros }) => micros), 1)
  return (
    <figure className="days" aria-label="Per day">
      <span className="days-top mono">{formatUsd(top === 1 ? 0 : top)}</span>
      <ol>
        {days.map(({ day, micros }, i) => (
          <li
            key={day}
            title={`${said(day)}: ${formatUsd(micros)}`}
            data-today={i === days.length - 1 || undefined}
          >
            <i style={{ height: `${(micros / top) * 100}%` }} data-none={micros === 0 || undefined} />
            <span className="sr-only">
              {said(day)}: {formatUsd(micros)}
            </span>
          </li>
        ))}
      </ol>
      <div className="chart-times" aria-hidden="true">
        <span>{said(days[0]?.day ?? '')}</span>
        <span>today</span>
      </div>
    </figure>
  )
}
