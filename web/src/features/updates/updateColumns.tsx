import { Box, Monitor, Server } from 'lucide-react'
import { PlainLink } from '../../components/PlainLink.tsx'
import type { Column } from '../../components/table/DataTable.tsx'
import { formatTimestamp } from '../../lib/format.ts'
import { guestPath, scopedPath } from '../../lib/routing/paths.ts'
import { nodeTabPath } from '../nodes/nodeTabs.ts'
import { GuestUpdateBadge } from './guests/GuestUpdateHistory.tsx'
import { UpdateCount } from './UpdateCount.tsx'
import type { UpdateRow } from './updateRows.ts'

const TYPES = { node: [Server, 'Node'], vm: [Monitor, 'VM'], container: [Box, 'Container'] } as const

function Name({ row: { cluster, guest, node, type } }: { readonly row: UpdateRow }) {
  const [Icon, label] = TYPES[type]
  return (
    <>
      <Icon className="updates-type" size={14} role="img" aria-label={label} />
      {guest ? (
        <PlainLink to={guestPath(cluster, guest.vmid)}>
          {guest.name} <span className="dim">({guest.vmid})</span>
        </PlainLink>
      ) : (
        <PlainLink to={nodeTabPath(cluster, node, 'updates')}>{node}</PlainLink>
      )}
    </>
  )
}

function Pending({
  row: { total, security, isRunning, isLoading, error, type },
}: {
  readonly row: UpdateRow
}) {
  if (total !== null) {
    return <UpdateCount total={total} security={security} />
  }
  if (!isRunning) {
    return <span className="dim">{type === 'node' ? 'Not online' : 'Not running'}</span>
  }
  if (error === null || isLoading) {
    return <span className="dim">{isLoading ? 'Checking…' : 'Not checked'}</span>
  }
  return (
    <details className="updates-error">
      <summary>Cannot check</summary>
      {error}
    </details>
  )
}

export const updateColumns: readonly Column<UpdateRow>[] = [
  {
    id: 'name',
    header: 'Name',
    rowHeader: true,
    wrap: true,
    value: (row) => row.name,
    cell: (row) => <Name row={row} />,
  },
  { id: 'cluster', header: 'Cluster', width: 140, hideBelow: 'sm', value: (row) => row.clusterName },
  {
    id: 'node',
    header: 'Node',
    width: 120,
    hideBelow: 'sm',
    value: (row) => row.node,
    cell: (row) => row.guest?.node,
  },
  {
    id: 'updates',
    header: 'Updates',
    wrap: true,
    descFirst: true,
    value: (row) => row.total,
    cell: (row) => (
      <div title={row.check && `Checked ${formatTimestamp(row.check.checkedAt)}`}>
        <Pending row={row} />
      </div>
    ),
  },
  {
    id: 'lastUpdate',
    header: 'Last update',
    width: 160,
    hideBelow: 'md',
    cell: ({ cluster, lastUpdate }) =>
      lastUpdate && (
        <PlainLink to={`${scopedPath(cluster, 'updates')}/history`}>
          <span className="sr-only">Last update: </span>
          <GuestUpdateBadge update={lastUpdate} />
        </PlainLink>
      ),
  },
]
