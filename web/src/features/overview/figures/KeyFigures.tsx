import { Sparkline } from '../../../components/charts/Sparkline.tsx'
import { Stat, StatRow } from '../../../components/layout/Stat.tsx'
import { formatCount, formatPercent, safeRatio } from '../../../lib/format.ts'
import { scopedPath } from '../../../lib/routing/paths.ts'
import { getTotals } from '../ClusterTotals.tsx'
import { isSingleNode, type PanelProps } from '../panelProps.ts'
import { rankStorages } from '../rankings.ts'
import { useFigureTrends } from './useFigureTrends.ts'

const getTrend = (subject: string, values: readonly (number | null)[], color: number) => (
  <Sparkline label={`${subject} in the last 24 hours`} values={values} color={color} />
)

/** The few large figures of the overview, with their trends. Only current data counts. */
export function KeyFigures({ scope, clusters }: PanelProps) {
  const { guests, runningShare, templates, cpu, memory } = getTotals(clusters)
  const fullest = rankStorages(
    clusters.filter(({ live }) => live === 'live'),
    Number.POSITIVE_INFINITY,
  ).find(({ item }) => item.status === 'available' && !item.missing)
  const storage = fullest?.item
  const trends = useFigureTrends(clusters, fullest)
  const nodesPath = scopedPath(scope, 'nodes')
  return (
    <StatRow>
      <Stat
        label="Guests running"
        value={guests}
        note={templates > 0 && `plus ${formatCount(templates, 'template')}`}
        to={scopedPath(scope, 'guests')}
        trend={
          <div className="coverage-bar" aria-hidden="true">
            {runningShare > 0 && <i data-tone="ok" style={{ flexGrow: runningShare }} />}
            {runningShare < 1 && <i style={{ flexGrow: 1 - runningShare }} />}
          </div>
        }
      />
      <Stat
        label="CPU"
        value={formatPercent(cpu)}
        to={nodesPath}
        trend={getTrend('CPU usage', trends.cpu, 1)}
      />
      <Stat
        label="Memory"
        value={formatPercent(memory)}
        to={nodesPath}
        trend={getTrend('Memory usage', trends.memory, 2)}
      />
      <Stat
        label="Fullest storage"
        value={formatPercent(safeRatio(storage?.used ?? null, storage?.total ?? null))}
        note={
          storage &&
          (storage.shared || isSingleNode(clusters) ? storage.name : `${storage.name} on ${storage.node}`)
        }
        to={scopedPath(scope, 'storage')}
        trend={getTrend('Storage usage', [...trends.storage, storage?.used ?? null], 3)}
      />
    </StatRow>
  )
}
