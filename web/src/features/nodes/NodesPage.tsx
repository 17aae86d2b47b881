import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import { Page } from '../../components/layout/Page.tsx'
import { UsageBar } from '../../components/status/UsageBar.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import type { NodeView } from '../../contract/hubs.gen.ts'
import type { Problem } from '../../contract/rest.gen.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import {
  formatBytes,
  formatCount,
  formatDuration,
  formatPercent,
  safeRatio,
  secondsSince,
  UNKNOWN,
} from '../../lib/format.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { nodePath, scopedPath } from '../../lib/routing/paths.ts'
import { AvailabilityNotices } from '../clusters/resources/AvailabilityNotices.tsx'
import { getMemoryFraction } from '../clusters/resources/nodeMemory.ts'
import { getStatusRowTone } from '../clusters/resources/resourceStatus.ts'
import { StatusBadge } from '../clusters/resources/StatusBadge.tsx'
import { useScopedClusters } from '../clusters/useScopedClusters.ts'
import { ProblemMarker } from '../problems/ProblemMarker.tsx'
import { getProblemTone } from '../problems/problemDisplay.ts'
import { useProblemLookup } from '../problems/useProblems.ts'
import { type NodeRow as BaseRow, buildNodeRows } from './nodeRows.ts'
import { nodeTabPath } from './nodeTabs.ts'
import { Temperature } from './Temperature.tsx'
import './nodes.css'

type NodeRow = BaseRow & { readonly problems: readonly Problem[] | undefined }

function Uptime({ startedAt }: { readonly startedAt: string | null }) {
  return useClockStore(({ now }) => formatDuration(secondsSince(startedAt, now - (now % 60_000))))
}

function usageColumn(
  id: string,
  header: string,
  getFraction: (node: NodeView) => number | null,
): Column<NodeRow> {
  return {
    id,
    header,
    descFirst: true,
    width: 140,
    value: ({ live }) => live && getFraction(live),
    cell: ({ live }) =>
      live ? <UsageBar label={`${header} of ${live.name}`} fraction={getFraction(live)} /> : UNKNOWN,
  }
}

const allColumns: readonly Column<NodeRow>[] = [
  {
    id: 'name',
    header: 'Name',
    rowHeader: true,
    alwaysVisible: true,
    value: ({ node }) => node.name,
    cell: ({ cluster, node, problems }) => (
      <>
        <Link to={nodePath(cluster, node.name)}>{node.name}</Link>
        <ProblemMarker problems={problems} target={`node/${node.name}`} />
      </>
    ),
  },
  { id: 'cluster', header: 'Cluster', width: 120, value: (row) => row.clusterName },
  {
    id: 'status',
    header: 'Status',
    width: 90,
    value: (row) => row.status,
    cell: (row) => <StatusBadge status={row.status} />,
  },
  usageColumn('cpu', 'CPU', (node) => node.cpu),
  usageColumn('memory', 'Memory', (node) => getMemoryFraction(node)),
  {
    ...usageColumn('disk', 'Root disk', (node) => safeRatio(node.rootUsed, node.rootTotal)),
    hideBelow: 'sm',
  },
  { ...usageColumn('swap', 'Swap', (node) => safeRatio(node.swap, node.maxSwap)), defaultHidden: true },
  {
    id: 'guests',
    header: 'Guests',
    width: 130,
    descFirst: true,
    hideBelow: 'sm',
    value: (row) => row.guests?.total,
    cell: ({ cluster, node, live, guests }) =>
      guests ? (
        <Link to={nodeTabPath(cluster, node.name, 'guests')}>
          {live ? `${guests.running} of ${guests.total} running` : formatCount(guests.total, 'guest')}
        </Link>
      ) : (
        UNKNOWN
      ),
  },
  {
    id: 'cores',
    header: 'Cores',
    width: 70,
    align: 'right',
    hideBelow: 'lg',
    value: ({ node }) => node.maxCpu,
  },
  {
    id: 'totalMemory',
    header: 'Total memory',
    width: 110,
    align: 'right',
    hideBelow: 'lg',
    value: ({ node }) => node.maxMemory,
    cell: ({ node }) => formatBytes(node.maxMemory),
  },
  {
    id: 'load',
    header: 'Load',
    width: 70,
    align: 'right',
    defaultHidden: true,
    value: ({ live }) => live?.load?.[0],
    cell: ({ live }) => live?.load?.[0]?.toFixed(2) ?? UNKNOWN,
  },
  {
    id: 'ioDelay',
    header: 'IO delay',
    width: 85,
    align: 'right',
    descFirst: true,
    hideBelow: 'md',
    value: ({ live }) => live?.ioWait,
    cell: ({ live }) => formatPercent(live?.ioWait),
  },
  {
    id: 'temperature',
    header: 'Temperature',
    width: 110,
    align: 'right',
    descFirst: true,
    hideBelow: 'md',
    value: ({ live }) => live?.temperature,
    cell: ({ live }) => <Temperature celsius={live?.temperature ?? null} />,
  },
  {
    id: 'uptime',
    header: 'Uptime',
    width: 85,
    align: 'right',
    hideBelow: 'sm',
    value: ({ live }) => (live?.startedAt ? -Date.parse(live.startedAt) : null),
    cell: ({ live }) => <Uptime startedAt={live?.startedAt ?? null} />,
  },
  { id: 'version', header: 'Version', width: 80, hideBelow: 'lg', value: ({ node }) => node.version },
]

const singleClusterColumns = allColumns.filter(({ id }) => id !== 'cluster')

export default function NodesPage({ cluster }: PageProps) {
  const clusters = useScopedClusters(cluster)
  const findProblems = useProblemLookup(cluster)
  const rows = useMemo(
    () =>
      buildNodeRows(clusters).map((row) => ({
        ...row,
        problems: findProblems(row.cluster, `node/${row.node.name}`),
      })),
    [clusters, findProblems],
  )
  const onlineCount = rows.filter(({ live }) => live !== null).length
  return (
    <Page
      title="Nodes"
      className="nodes-page"
      actions={
        <Link className="btn" to={scopedPath(cluster, 'capacity')}>
          Plan capacity
        </Link>
      }
    >
      <AvailabilityNotices clusters={clusters} subject="nodes" />
      {rows.length > 0 && (
        <DataTable
          label="Nodes"
          rows={rows}
          columns={clusters.length > 1 ? allColumns : singleClusterColumns}
          getRowId={(row) => `${row.cluster}/${row.node.name}`}
          rowTone={(row) => getProblemTone(row.problems) ?? getStatusRowTone(row.status)}
          columnChooserKey="nodes"
          toolbar={
            <span className="dim">
              {formatCount(rows.length, 'node')}, {onlineCount} online
            </span>
          }
        />
      )}
    </Page>
  )
}
