import type { WeeklyDay } from '../../contract/rest.gen.ts'

interface Series {
  readonly field: Exclude<keyof WeeklyDay, 'date'>
  readonly name: string
  readonly tone: 'ok' | 'warn' | 'bad'
}

interface Props {
  readonly title: string
  readonly days: readonly WeeklyDay[]

  /** Stacked from the bottom. */
  readonly series: readonly Series[]
}

/** A single event must not fill the chart. */
const MIN_SCALE = 4

const getWeekday = (date: string) =>
  new Date(date).toLocaleDateString('en', { weekday: 'short', timeZone: 'UTC' })

/** One bar for each day. It is plain HTML, so that it prints. */
export function DayChart({ title, days, series }: Props) {
  const getTotal = (day: WeeklyDay) => series.reduce((sum, { field }) => sum + day[field], 0)
  const formatDay = (day: WeeklyDay) =>
    `${day.date}: ${series.map(({ field, name }) => `${day[field]} ${name}`).join(', ')}`
  const max = Math.max(MIN_SCALE, ...days.map(getTotal))
  return (
    <section className="report-section">
      <div className="report-chart-heading">
        <h3>{title}</h3>
        {series.length > 1 &&
          series.map(({ name, tone }) => (
            <span key={name}>
              <i data-tone={tone} /> {name}
            </span>
          ))}
      </div>
      <div className="report-days" role="img" aria-label={`${title}. ${days.map(formatDay).join('; ')}`}>
        {days.every((day) => getTotal(day) === 0) && <p>None recorded</p>}
        {days.map((day) => (
          <div key={day.date} title={formatDay(day)}>
            <span>{getWeekday(day.date)}</span>
            {series.map(({ field, tone }) => (
              <i
                key={field}
                data-tone={tone}
                style={{ height: `calc(var(--bar-height) * ${day[field] / max})` }}
              />
            ))}
            {getTotal(day) > 0 && <b>{getTotal(day)}</b>}
          </div>
        ))}
      </div>
    </section>
  )
}
