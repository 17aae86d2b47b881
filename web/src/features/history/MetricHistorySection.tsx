import { useMemo } from 'react'
import { TimeSeriesChart } from '../../components/charts/TimeSeriesChart.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { ViewSwitch } from '../../components/layout/ViewSwitch.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { MetricsResponse } from '../../contract/rest.gen.ts'
import { useThemeKey } from '../appearance/theme.ts'
import { useClusterStore } from '../clusters/store.ts'
import type { ChartDefinition } from './chartDefinitions.ts'
import { setTimeRange, TIME_RANGES, useTimeRangeStore } from './timeRangeStore.ts'
import { useMetricHistory } from './useMetricHistory.ts'
import './metric-history.css'

interface Props {
  readonly cluster: string
  /** `node/NAME`, `guest/VMID` or `storage/ID`. */
  readonly target: string
  readonly charts: readonly ChartDefinition[]
}

/** A target's metric charts, over an hour to a year. */
export function MetricHistorySection({ cluster, target, charts }: Props) {
  const range = useTimeRangeStore((state) => state.range)
  const history = useMetricHistory(cluster, target, range)
  return (
    <Panel
      title="History"
      className="span-all"
      actions={<ViewSwitch label="Time range" options={TIME_RANGES} value={range} onChange={setTimeRange} />}
    >
      {history.isPending ? (
        <ChartSkeletons charts={charts} />
      ) : (
        <QueryBoundary query={history} subject="the history">
          {(metrics) => (
            <>
              <MetricCharts metrics={metrics} charts={charts} />
              <p className="history-source">Source: {metrics.source === 'proxmox' ? 'Proxmox' : 'Jarvis'}</p>
            </>
          )}
        </QueryBoundary>
      )}
    </Panel>
  )
}

/** As tall as the charts, so that the layout does not shift. */
const ChartSkeletons = ({ charts }: Pick<Props, 'charts'>) => (
  <div className="loading history-skeletons" role="status">
    <span className="sr-only">Loading the history</span>
    {charts.map(({ label }) => (
      <i key={label} />
    ))}
  </div>
)

export function MetricCharts({
  metrics,
  charts,
}: Pick<Props, 'charts'> & { readonly metrics: MetricsResponse }) {
  const themeKey = useThemeKey()
  // The samples use the server's clock, which can differ from the browser's.
  const observedAt = useClusterStore(({ clusters }) => clusters[metrics.cluster]?.header.observedAt ?? null)
  const endTime = observedAt === null ? (metrics.times.at(-1) ?? 0) : Date.parse(observedAt) / 1_000
  const chartsWithData = useMemo(
    () =>
      charts
        .filter((chart) => chart.lines.some((line) => metrics.series[line.series]))
        .map((chart) => ({
          ...chart,
          series: chart.lines.map(({ name, tone, series }) => ({
            name,
            tone,
            values: metrics.series[series] ?? [],
          })),
        })),
    [metrics, charts],
  )
  if (chartsWithData.length === 0) {
    return <EmptyState title="No data for this time range" />
  }
  return (
    <div className="history-charts">
      {chartsWithData.map(({ label, format, max, series }) => (
        <TimeSeriesChart
          key={label}
          label={label}
          times={metrics.times}
          step={metrics.stepSeconds}
          endTime={endTime}
          series={series}
          format={format}
          {...(max === undefined ? {} : { yMax: max })}
          syncKey={`${metrics.cluster} ${metrics.target}`}
          themeKey={themeKey}
        />
      ))}
    </div>
  )
}
