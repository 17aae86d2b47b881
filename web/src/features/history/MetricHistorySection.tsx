import { useMemo } from 'react'
import type { MetricsResponse } from '../../contract/rest.gen.ts'
import { loadMetrics } from './loadMetrics.ts'
import { useMetricHistory } from './useMetricHistory.ts'
import { useClusterStore } from '../clusters/store.ts'
import { useThemeKey } from '../appearance/theme.ts'
import { setTimeRange, TIME_RANGES, useTimeRangeStore } from './timeRangeStore.ts'
import { SegmentedControl } from '../../components/SegmentedControl.tsx'
import { Notice } from '../../components/Notice.tsx'
import { TimeSeriesChart } from '../../components/TimeSeriesChart.tsx'
import type { TimeSeries } from '../../components/uplotChart.ts'
import type { ChartDefinition } from './chartDefinitions.ts'
import './metric-history.css'

interface Props {
  readonly cluster: string
  /** `node/NAME`, `guest/VMID` or `storage/ID`. */
  readonly target: string
  readonly charts: readonly ChartDefinition[]
}

/** A target's past, in ranges from an hour to a year. */
export function MetricHistorySection({ cluster, target, charts }: Props) {
  const range = useTimeRangeStore((state) => state.range)
  const history = useMetricHistory(cluster, target, range)
  const { metrics = null, error: problem = null } = history ?? {}
  return (
    <section className="panel detail-facts" aria-labelledby="history-title">
      <div className="history-head">
        <h2 id="history-title">History</h2>
        <SegmentedControl label="Range" options={TIME_RANGES} value={range} onChange={setTimeRange} />
      </div>
      {!metrics && problem === null && <Waiting what={`the last ${range}`} charts={charts} />}
      {!metrics && problem !== null && (
        <Notice title="No history" tone="warn">
          <p>{problem}</p>
          <button
            type="button"
            className="btn"
            onClick={() => void loadMetrics(cluster, target, range, true)}
          >
            Try again
          </button>
        </Notice>
      )}
      {metrics && <MetricCharts metrics={metrics} charts={charts} />}
      {metrics && (
        <p className="history-source">
          {metrics.source === 'proxmox' ? 'From Proxmox’s own record.' : 'From what Jarvis has seen.'}
          {problem !== null && ` The newest part could not be read: ${problem}`}
        </p>
      )}
    </section>
  )
}

/** As high as what is to come, so that nothing below it jumps. */
const Waiting = ({ what, charts }: { what: string; charts: readonly ChartDefinition[] }) => (
  <div className="loading history-waiting" role="status">
    <span className="sr-only">Loading {what}</span>
    {charts.map(({ label }) => (
      <i key={label} />
    ))}
  </div>
)

const none: readonly null[] = []

export function MetricCharts({ metrics, charts }: { metrics: MetricsResponse; charts: readonly ChartDefinition[] }) {
  const look = useThemeKey()
  // By the cluster's clock, which is the record's too, and not by the browser's.
  const observed = useClusterStore(({ clusters: all }) => all[metrics.cluster]?.header.observedAt ?? null)
  const until = observed === null ? (metrics.times.at(-1) ?? 0) : Date.parse(observed) / 1_000
  const drawn = useMemo(
    () =>
      charts
        .filter((chart) => chart.lines.some((line) => metrics.series[line.series]))
        .map((chart) => ({
          ...chart,
          lines: chart.lines.map(
            ({ name, tone, series }): TimeSeries => ({ name, tone, values: metrics.series[series] ?? none }),
          ),
        })),
    [metrics, charts],
  )
  if (drawn.length === 0) {
    return (
      <Notice title="Nothing recorded">
        <p>Nobody kept numbers of it over this time.</p>
      </Notice>
    )
  }
  return (
    <div className="history-charts">
      {drawn.map(({ label, format, max: top, lines }) => (
        <TimeSeriesChart
          key={label}
          label={label}
          times={metrics.times}
          step={metrics.stepSeconds}
          endTime={until}
          series={lines}
          format={format}
          {...(top === undefined ? {} : { yMax: top })}
          syncKey={`${metrics.cluster} ${metrics.target}`}
          themeKey={look}
        />
      ))}
    </div>
  )
}
