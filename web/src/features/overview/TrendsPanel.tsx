import { formatPercent, formatByteRate } from '../../lib/format.ts'
import { useCluster } from '../clusters/store.ts'
import { useDataAvailability } from '../clusters/useDataAvailability.ts'
import { LineChart } from '../../components/LineChart.tsx'
import { DataUnavailable } from '../../components/DataUnavailable.tsx'
import { useLastHourTrends } from './useLastHourTrends.ts'
import './trends-panel.css'

export default function TrendsPanel() {
  const cluster = useCluster((whole) => whole)
  const hour = useLastHourTrends(cluster)
  const { availability: sight, ...why } = useDataAvailability('canSeeNodes')
  if (!hour) {
    return <DataUnavailable subject="trends" {...why} availability={sight === 'seen' ? 'loading' : sight} />
  }
  const { times, cpu, memory, recent } = hour
  return (
    <div className="trends">
      <LineChart
        label="CPU and memory of the cluster"
        times={times}
        yMax={1}
        format={formatPercent}
        series={[
          { name: 'CPU', tone: 'accent', values: cpu },
          { name: 'Memory', tone: 'plain', values: memory },
        ]}
      />
      <LineChart
        label="Network traffic of all guests since this page was opened"
        times={recent.times}
        format={formatByteRate}
        series={[
          { name: 'Net in', tone: 'good', values: recent.total.netIn },
          { name: 'Net out', tone: 'plain', values: recent.total.netOut },
        ]}
      />
    </div>
  )
}
