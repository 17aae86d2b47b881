import type { ReactNode } from 'react'
import { formatCount, formatPercent, safeRatio, UNKNOWN } from '../../lib/format.ts'
import { countGuests } from '../clusters/countGuests.ts'
import { clusterUsage } from '../clusters/trendStore.ts'
import type { ClusterStatus } from '../clusters/useClusterStatuses.ts'
import './cluster-totals.css'

/** Only clusters with current data count as online, running or in use. */
export function getTotals(clusters: readonly ClusterStatus[]) {
  const states = clusters.flatMap(({ state }) => state ?? [])
  const liveStates = clusters.flatMap(({ state, live }) => (state && live === 'live' ? [state] : []))
  const { total, templates } = countGuests(states.flatMap(({ guests }) => [...guests.values()]))
  const { running } = countGuests(liveStates.flatMap(({ guests }) => [...guests.values()]))
  const nodeCount = states.reduce((count, { nodes }) => count + nodes.size, 0)
  const online = liveStates
    .flatMap(({ nodes }) => [...nodes.values()])
    .filter(({ status, missing }) => status === 'online' && !missing).length
  const formatShare = (part: number, total: number) =>
    liveStates.length === 0 || total === 0 ? UNKNOWN : `${part}/${total}`
  return {
    nodes: formatShare(online, nodeCount),
    guests: formatShare(running, total),
    runningShare: safeRatio(running, total) ?? 0,
    templates,
    ...clusterUsage(...liveStates),
    description:
      liveStates.length === 0
        ? 'No current data'
        : `${online} of ${formatCount(nodeCount, 'node')} online, ${running} of ${formatCount(total, 'guest')} running`,
  }
}

const Total = ({ label, value, children }: { label: string; value: string; children?: ReactNode }) => (
  <div>
    <dt>{label}</dt>
    <dd>
      <span className="figure">{value}</span>
      {children}
    </dd>
  </div>
)

export function ClusterTotals({ totals }: { readonly totals: ReturnType<typeof getTotals> }) {
  const { nodes, guests, templates, cpu, memory } = totals
  return (
    <dl className="cluster-totals">
      <Total label="Nodes online" value={nodes} />
      <Total label="Guests running" value={guests}>
        {templates > 0 && <small>plus {formatCount(templates, 'template')}</small>}
      </Total>
      <Total label="CPU" value={formatPercent(cpu)} />
      <Total label="Memory" value={formatPercent(memory)} />
    </dl>
  )
}
