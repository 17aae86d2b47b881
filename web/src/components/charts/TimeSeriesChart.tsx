import { type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from 'react'
import { formatDate, formatTime } from '../../lib/format.ts'
import { insertGaps } from '../../lib/series.ts'
import { TONE_TOKENS } from './chartColors.ts'
import { TimeSeriesTable } from './TimeSeriesTable.tsx'
import { type AxisUnit, type ChartHandle, createChart, type TimeSeries } from './uplotChart.ts'
import './time-series-chart.css'

interface Props {
  readonly label: string
  /** Unix time in seconds, one for each value. */
  readonly times: readonly number[]
  /** Seconds between samples. */
  readonly step: number
  /** The end of the requested range, as Unix time in seconds. */
  readonly endTime: number
  readonly series: readonly TimeSeries[]
  readonly format: (value: number | null) => string
  readonly yMax?: number
  readonly unit?: AxisUnit
  readonly syncKey: string
  /** A new value redraws the chart in the current theme. */
  readonly themeKey: string
}

const formatSampleTime = (seconds: number | undefined) =>
  seconds === undefined ? '' : `${formatDate(seconds * 1_000)} ${formatTime(seconds * 1_000).slice(0, 5)}`

/** The last samples may not be recorded yet, and the data is refreshed once a minute. */
const MAX_LAG_STEPS = 2
const MAX_LAG_SECONDS = 60

const KEY_STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowRight: 1,
  PageUp: -20,
  PageDown: 20,
  Home: Number.NEGATIVE_INFINITY,
  End: Number.POSITIVE_INFINITY,
}

/** A chart with a crosshair that follows the mouse or the arrow keys, and a table as its text alternative. */
export function TimeSeriesChart({
  label,
  format,
  yMax,
  unit,
  syncKey,
  themeKey,
  step,
  endTime,
  ...props
}: Props) {
  const id = useId()
  const host = useRef<HTMLDivElement>(null)
  const chart = useRef<ChartHandle>(null)
  const [cursorIndex, setCursorIndex] = useState<number | null>(null)
  const { times, lines } = useMemo(() => {
    const withGaps = insertGaps(
      props.times,
      props.series.map((line) => line.values),
      step,
    )
    return {
      times: withGaps.times,
      lines: props.series.map((line, i) => ({ ...line, values: withGaps.values[i] ?? [] })),
    }
  }, [props.times, props.series, step])
  const names = lines.map(({ name, tone }) => `${name} ${tone}`).join()

  // biome-ignore lint/correctness/useExhaustiveDependencies: the next effect updates the data in place
  useEffect(() => {
    if (!host.current) {
      return
    }
    const created = createChart(host.current, {
      times,
      series: lines,
      format,
      yMax,
      unit,
      syncKey,
      onCursor: setCursorIndex,
    })
    chart.current = created
    return () => {
      chart.current = null
      created.destroy()
    }
  }, [names, format, yMax, unit, syncKey, themeKey])
  useEffect(() => chart.current?.setData(times, lines), [times, lines])

  // The newest sample with a value. If it is old, its time is shown instead of "latest".
  const lastKnownIndex = Math.max(
    ...lines.map((line) => line.values.findLastIndex((sample) => sample !== null)),
  )
  const newestIndex = lastKnownIndex < 0 ? times.length - 1 : lastKnownIndex
  const index = cursorIndex ?? newestIndex
  const value = (line: TimeSeries) => line.values[index] ?? null
  const isLatest =
    cursorIndex === null && endTime - (times[newestIndex] ?? 0) <= MAX_LAG_STEPS * step + MAX_LAG_SECONDS
  const descriptions = lines.map(
    (line) => `${line.name} ${value(line) === null ? 'unknown' : format(value(line))}`,
  )

  function moveCursor(event: KeyboardEvent) {
    const offset = KEY_STEPS[event.key]
    if (offset === undefined) {
      return
    }
    event.preventDefault()
    chart.current?.setCursor(Math.min(times.length - 1, Math.max(0, index + offset)))
  }

  return (
    <figure className="plot">
      <figcaption id={id}>
        <span className="plot-name">{label}</span>
        <span className="plot-keys">
          {lines.map((line) => (
            <span key={line.name} className="chart-key" style={{ color: `var(${TONE_TOKENS[line.tone]})` }}>
              <i />
              {(lines.length > 1 || line.name !== label) && <span>{line.name}</span>}
              <b>{format(value(line))}</b>
            </span>
          ))}
        </span>
        <span className="plot-at">{isLatest ? 'latest' : formatSampleTime(times[index])}</span>
      </figcaption>
      <div
        ref={host}
        className="plot-field"
        role="slider"
        tabIndex={0}
        aria-labelledby={id}
        aria-valuemin={0}
        aria-valuemax={Math.max(0, times.length - 1)}
        aria-valuenow={Math.max(0, index)}
        aria-valuetext={`${formatSampleTime(times[index])}: ${descriptions.join(', ')}`}
        onKeyDown={moveCursor}
        onBlur={() => chart.current?.setCursor(null)}
      />
      <TimeSeriesTable label={label} times={times} series={lines} format={format} />
    </figure>
  )
}
