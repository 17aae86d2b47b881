import { useQueries } from '@tanstack/react-query'
import { Loading } from '../../../components/status/Notice.tsx'
import type { MetricsResponse } from '../../../contract/rest.gen.ts'
import { formatCount, formatPercent } from '../../../lib/format.ts'
import type { Cluster } from '../../clusters/clusterState.ts'
import { useTrendStore } from '../../clusters/trendStore.ts'
import type { ClusterStatus } from '../../clusters/useClusterStatuses.ts'
import { type ChartDefinition, networkChart } from '../../history/chartDefinitions.ts'
import { MetricCharts } from '../../history/MetricHistorySection.tsx'
import { metricHistoryOptions } from '../../history/useMetricHistory.ts'
import { appendLiveUsage, combineHistories, type History, MAX_HISTORY_NODES } from './clusterHistory.ts'
import './trends.css'

const usageCharts: readonly ChartDefinition[] = [
  {
    label: 'Usage',
    format: formatPercent,
    max: 1,
    lines: [
      { name: 'CPU', tone: 'accent', series: 'cpu' },
      { name: 'Memory', tone: 'plain', series: 'memory' },
    ],
  },
]
const nodeNetworkCharts = [networkChart]
const guestNetworkCharts = [{ ...networkChart, label: 'Guest network' }]

/** CPU, memory and network over the last hour. */
export default function Trends({ clusters }: { readonly clusters: readonly ClusterStatus[] }) {
  return (
    <div className="stack">
      {clusters.map(
        ({ key, name, state }) =>
          state && (
            <div key={key} className="stack">
              {clusters.length > 1 && <h3 className="trends-cluster">{name}</h3>}
              <ClusterTrends cluster={state} />
            </div>
          ),
      )}
    </div>
  )
}

function ClusterTrends({ cluster: { key, header, nodes } }: { readonly cluster: Cluster }) {
  const live = useTrendStore((store) => store.all[key])
  const historyNodes = nodes.size <= MAX_HISTORY_NODES ? [...nodes.values()] : []
  const queries = useQueries({
    queries: historyNodes.map(({ name }) => metricHistoryOptions(key, `node/${name}`, 'hour')),
  })
  if (queries.length > 0 && queries.every((query) => query.isPending)) {
    return <Loading subject="trends" />
  }
  const stored = combineHistories(
    historyNodes.flatMap((node, index) => {
      const metrics = queries[index]?.data
      return metrics ? [{ node, metrics }] : []
    }),
  )
  const toMetrics = (history: History): MetricsResponse => ({
    ...history,
    cluster: key,
    target: 'cluster',
    range: 'hour',
    source: 'combined',
  })
  const hasNodeTraffic = stored.series.netIn?.some((value) => value !== null)
  const guestTraffic = {
    times: live?.times ?? [],
    stepSeconds: header.cadenceSeconds,
    series: { ...live?.total },
  }
  const failedCount = queries.filter((query) => query.isError).length
  return (
    <>
      <div className="trends">
        <MetricCharts
          metrics={toMetrics(appendLiveUsage(stored, live, header.cadenceSeconds))}
          charts={usageCharts}
        />
        {hasNodeTraffic ? (
          <MetricCharts metrics={toMetrics(stored)} charts={nodeNetworkCharts} />
        ) : (
          <MetricCharts metrics={toMetrics(guestTraffic)} charts={guestNetworkCharts} />
        )}
      </div>
      {failedCount > 0 && (
        <p className="overview-notice text-warn">
          Cannot load the history of {formatCount(failedCount, 'node')}.
        </p>
      )}
      {nodes.size > MAX_HISTORY_NODES && (
        <p className="overview-detail">
          With more than {MAX_HISTORY_NODES} nodes, these charts start when the dashboard is opened. Open a
          node for its history.
        </p>
      )}
    </>
  )
}
