import { Link } from '@tanstack/react-router'
import { lazy, Suspense, useState } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import { ViewSwitch } from '../../components/layout/ViewSwitch.tsx'
import { Loading } from '../../components/status/Notice.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../components/status/statusAppearance.ts'
import { UsageBar } from '../../components/status/UsageBar.tsx'
import type { NodeView } from '../../contract/hubs.gen.ts'
import { formatCount, safeRatio } from '../../lib/format.ts'
import { nodePath, scopedPath } from '../../lib/routing/paths.ts'
import { countGuests } from '../clusters/countGuests.ts'
import { getMemoryFraction } from '../clusters/resources/nodeMemory.ts'
import { DataNotices } from './DataNotices.tsx'
import { isSingleNode, type PanelProps } from './panelProps.ts'
import { getStatus, type Row, rankNodes } from './rankings.ts'

const Trends = lazy(() => import('./trends/Trends.tsx'))

const VIEWS = ['Now', 'Trends'] as const
const MAX_NODES = 8

const STATUS_LABELS: Readonly<Record<string, string>> = {
  offline: 'Offline',
  missing: 'No longer listed by Proxmox',
  unknown: 'Not reporting',
}

export function NodesPanel({ scope, clusters }: PanelProps) {
  const [view, setView] = useState<(typeof VIEWS)[number]>('Now')
  const rows = rankNodes(clusters, MAX_NODES)
  const total = clusters.reduce((sum, { state }) => sum + (state?.nodes.size ?? 0), 0)
  return (
    <Panel
      title={isSingleNode(clusters) ? 'Node' : 'Nodes'}
      className="overview-nodes"
      actions={<ViewSwitch label="Node view" options={VIEWS} value={view} onChange={setView} />}
      link={
        total > rows.length
          ? { label: `All ${formatCount(total, 'node')}`, to: scopedPath(scope, 'nodes') }
          : undefined
      }
    >
      <DataNotices clusters={clusters} subject="nodes" emptyTitle="No nodes" isEmpty={rows.length === 0} />
      {view === 'Trends' ? (
        <Suspense fallback={<Loading subject="trends" />}>
          <Trends clusters={clusters} />
        </Suspense>
      ) : (
        <ul className="overview-list">
          {rows.map((row) => (
            <NodeRow
              key={`${row.cluster.key} ${row.item.name}`}
              row={row}
              showCluster={clusters.length > 1}
            />
          ))}
        </ul>
      )}
    </Panel>
  )
}

function NodeRow({ row, showCluster }: { readonly row: Row<NodeView>; readonly showCluster: boolean }) {
  const { cluster, item: node } = row
  const status = getStatus(row)
  const lastStatus = node.missing ? 'missing' : node.status
  const { running, total } = countGuests(
    [...(cluster.state?.guests.values() ?? [])].filter((guest) => guest.node === node.name),
  )
  const guests = formatCount(total, 'guest')
  return (
    <li className="overview-node" data-stale={cluster.live !== 'live'}>
      <div className="overview-name">
        <StatusIcon {...statusAppearance(status)} />
        <Link
          className="link truncate"
          to={nodePath(cluster.key, node.name)}
          aria-label={`${node.name}, ${status}`}
        >
          {node.name}
        </Link>
        <span className="overview-detail truncate">
          {showCluster && `${cluster.name} · `}
          {status === 'online' ? `${running} of ${showCluster ? total : guests} running` : guests}
        </span>
      </div>
      {lastStatus === 'online' ? (
        <>
          <UsageBar label="CPU" fraction={node.cpu} showLabel />
          <UsageBar label="Memory" fraction={getMemoryFraction(node)} showLabel />
          <UsageBar label="Root disk" fraction={safeRatio(node.rootUsed, node.rootTotal)} showLabel />
        </>
      ) : (
        <strong className={`overview-node-status ${lastStatus === 'offline' ? 'text-bad' : 'text-warn'}`}>
          {STATUS_LABELS[lastStatus]}
        </strong>
      )}
    </li>
  )
}
