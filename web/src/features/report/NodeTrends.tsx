import { Sparkline } from '../../components/charts/Sparkline.tsx'
import type { WeeklyAvailability } from '../../contract/rest.gen.ts'
import { formatBytes, formatPercent, safeRatio } from '../../lib/format.ts'
import { useClusterStore } from '../clusters/store.ts'
import { useMetricHistory } from '../history/useMetricHistory.ts'
import { formatAvailability } from './reportText.ts'

/** The details list all nodes. */
const MAX_NODES = 6

interface Props {
  readonly cluster: string
  readonly nodes: readonly WeeklyAvailability[]
}

/** The least available nodes, with their load over the week. */
export function NodeTrends({ cluster, nodes }: Props) {
  const shown = nodes.toSorted((a, b) => (a.availability ?? 0) - (b.availability ?? 0)).slice(0, MAX_NODES)
  if (shown.length === 0) {
    return null
  }
  return (
    <section className="report-section">
      <table className="report-nodes" aria-label="Load of the nodes">
        <thead>
          <tr>
            <th scope="col">
              {shown.length < nodes.length ? `${shown.length} of ${nodes.length} nodes` : 'Node'}
            </th>
            <th scope="col">Available</th>
            <th scope="col">Average CPU</th>
            <th scope="col">Average memory</th>
          </tr>
        </thead>
        <tbody>
          {shown.map((node) => (
            <NodeRow key={node.name} cluster={cluster} node={node} />
          ))}
        </tbody>
      </table>
    </section>
  )
}

function getAverage(values: readonly (number | null)[]): number | null {
  const known = values.filter((value) => value !== null)
  return safeRatio(
    known.reduce((sum, value) => sum + value, 0),
    known.length,
  )
}

function NodeRow({ cluster, node }: { readonly cluster: string; readonly node: WeeklyAvailability }) {
  const { cpu = [], memory = [] } = useMetricHistory(cluster, `node/${node.name}`, 'week').data?.series ?? {}
  const maxMemory = useClusterStore(({ clusters }) => clusters[cluster]?.nodes.get(node.name)?.maxMemory)
  return (
    <tr>
      <th scope="row">{node.name}</th>
      <td>{formatAvailability(node)}</td>
      <td>
        <div className="report-trend">
          <span>{formatPercent(getAverage(cpu))}</span>
          <Sparkline label={`CPU usage of ${node.name} in the week`} values={cpu} max={1} />
        </div>
      </td>
      <td>
        <div className="report-trend">
          <span>{formatBytes(getAverage(memory))}</span>
          <Sparkline
            label={`Memory usage of ${node.name} in the week`}
            values={memory}
            max={maxMemory ?? undefined}
            color={2}
          />
        </div>
      </td>
    </tr>
  )
}
