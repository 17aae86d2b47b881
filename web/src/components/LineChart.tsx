import { formatTime } from '../lib/format.ts'

export interface ChartSeries {
  readonly name: string
  readonly tone: 'accent' | 'plain' | 'good'
  readonly values: readonly (number | null)[]
}

interface Props {
  readonly label: string
  /** Unix time in seconds, one for each value. */
  readonly times: readonly number[]
  readonly series: readonly ChartSeries[]
  readonly format: (value: number | null) => string
  /** The top of the scale. Default: the largest value. */
  readonly yMax?: number
}

const WIDTH = 400
const HEIGHT = 100

/** Null values are drawn as gaps, not as zeros. */
function buildLinePath(times: readonly number[], values: readonly (number | null)[], yMax: number): string {
  const first = times[0] ?? 0
  const span = Math.max(1, (times.at(-1) ?? 1) - first)
  let drawing = false
  return values
    .map((value, i) => {
      const time = times[i]
      if (value === null || time === undefined) {
        drawing = false
        return ''
      }
      const command = drawing ? 'L' : 'M'
      drawing = true
      const x = ((time - first) / span) * WIDTH
      const y = HEIGHT - Math.min(1, Math.max(0, value / yMax)) * (HEIGHT - 2) - 1
      return `${command}${x.toFixed(1)} ${y.toFixed(1)}`
    })
    .join('')
}

const getMaxValue = (lines: readonly ChartSeries[]) =>
  lines.reduce(
    (overallMax, line) => line.values.reduce<number>((max, value) => Math.max(max, value ?? 0), overallMax),
    0,
  )

/** Removes the samples before the first known value. */
function trimLeadingGap(times: readonly number[], lines: readonly ChartSeries[]) {
  const first = times.findIndex((_, i) => lines.some((line) => (line.values[i] ?? null) !== null))
  if (first <= 0) {
    return { times, lines }
  }
  return {
    times: times.slice(first),
    lines: lines.map((line) => ({ ...line, values: line.values.slice(first) })),
  }
}

export function LineChart({ label, format, yMax, ...props }: Props) {
  const { times, lines } = trimLeadingGap(props.times, props.series)
  const scale = yMax ?? Math.max(getMaxValue(lines) * 1.15, Number.MIN_VALUE)
  return (
    <figure className="chart" aria-label={label}>
      <figcaption>
        {lines.map((line) => (
          <span key={line.name} className={`chart-key tone-${line.tone}`}>
            <i />
            <span>{line.name}</span>
            <b>{format(line.values.at(-1) ?? null)}</b>
          </span>
        ))}
      </figcaption>
      <div className="chart-field">
        <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
          {[0.25, 0.5, 0.75].map((fraction) => (
            <path key={fraction} className="chart-grid" d={`M0 ${HEIGHT * fraction}HEIGHT${WIDTH}`} />
          ))}
          {lines.map((line) => (
            <path
              key={line.name}
              className={`chart-line tone-${line.tone}`}
              d={buildLinePath(times, line.values, scale)}
            />
          ))}
        </svg>
        <span className="chart-top">{format(scale)}</span>
      </div>
      <div className="chart-times">
        <span>{times[0] === undefined ? '' : formatTime(times[0] * 1_000).slice(0, 5)}</span>
        <span>
          {times.length < 2 ? 'Collecting data…' : formatTime((times.at(-1) ?? 0) * 1_000).slice(0, 5)}
        </span>
      </div>
    </figure>
  )
}
