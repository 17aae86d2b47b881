import { useMemo } from 'react'
import { TimeSeriesChart } from '../../components/charts/TimeSeriesChart.tsx'
import type { AxisUnit } from '../../components/charts/uplotChart.ts'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { useThemeKey } from '../appearance/theme.ts'
import './metric-history.css'

/** Only Jarvis records these readings, and it keeps them for less than a year. */
export const GAUGE_RANGES = ['hour', 'day', 'week', 'month'] as const
export type GaugeRange = (typeof GAUGE_RANGES)[number]
export const RANGE_HOURS: Readonly<Record<GaugeRange, number>> = { hour: 1, day: 24, week: 168, month: 720 }

export interface GaugeChart {
  readonly label: string
  readonly values: readonly (number | null)[]
  /** Must keep its identity, because a new function redraws the chart. */
  readonly format: (value: number | null) => string
  readonly yMax?: number
  /** Default: a plain number. */
  readonly unit?: AxisUnit
}

interface Props {
  readonly syncKey: string
  /** Evenly spaced ISO timestamps, one for each value. */
  readonly times: readonly string[]
  readonly charts: readonly GaugeChart[]
}

/** One chart for each reading that has data, such as a temperature or a battery's charge. */
export function GaugeCharts({ syncKey, times, charts }: Props) {
  const themeKey = useThemeKey()
  const seconds = useMemo(() => times.map((time) => Date.parse(time) / 1_000), [times])
  const chartsWithData = useMemo(
    () =>
      charts
        .filter(({ values }) => values.some((value) => value !== null))
        .map(({ values, ...chart }) => ({
          ...chart,
          series: [{ name: chart.label, tone: 'accent' as const, values }],
        })),
    [charts],
  )
  const [first = 0, second = 0] = seconds
  if (chartsWithData.length === 0) {
    return <EmptyState title="No data for this time range" />
  }
  return (
    <div className="history-charts">
      {chartsWithData.map((chart) => (
        <TimeSeriesChart
          key={chart.label}
          unit="number"
          {...chart}
          times={seconds}
          step={second - first}
          endTime={seconds.at(-1) ?? 0}
          syncKey={syncKey}
          themeKey={themeKey}
        />
      ))}
    </div>
  )
}
