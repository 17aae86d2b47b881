import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import { formatBytes, formatCount, formatPercent } from '../../lib/format.ts'
import { guestPath } from '../../lib/routing/paths.ts'
import { formatGuest } from '../actions/resourceActions.ts'
import { type GuestRightsizing, rightsizingQuery } from './api.ts'

const describeSuggestion = ({ idle, suggestedCpus, suggestedMemoryBytes }: GuestRightsizing): string =>
  [
    idle && 'Shut down if unused.',
    suggestedCpus && `Reduce to ${suggestedCpus} vCPUs.`,
    suggestedMemoryBytes && `Reduce memory to ${formatBytes(suggestedMemoryBytes)}.`,
  ]
    .filter(Boolean)
    .join(' ')

const createColumns = (cluster: string): readonly Column<GuestRightsizing>[] => [
  {
    id: 'guest',
    header: 'Guest',
    rowHeader: true,
    value: (row) => row.name,
    cell: (row) => <Link to={guestPath(cluster, row.vmid)}>{formatGuest(row)}</Link>,
  },
  { id: 'finding', header: 'Finding', value: (row) => (row.idle ? 'Idle' : 'Oversized') },
  {
    id: 'cpu',
    header: 'Peak CPU',
    value: (row) => row.peakCpuFraction,
    cell: (row) => `${formatPercent(row.peakCpuFraction)} of ${formatCount(row.cpus, 'vCPU')}`,
  },
  {
    id: 'memory',
    header: 'Peak memory',
    value: (row) => row.peakMemoryBytes,
    cell: (row) => `${formatBytes(row.peakMemoryBytes)} of ${formatBytes(row.memoryBytes)}`,
  },
  { id: 'suggestion', header: 'Suggestion', wrap: true, cell: describeSuggestion },
]

export function RightsizingPanel({ cluster }: { readonly cluster: string }) {
  const query = useQuery(rightsizingQuery(cluster))
  const columns = useMemo(() => createColumns(cluster), [cluster])
  return (
    <Panel title="Idle and oversized guests">
      <QueryBoundary query={query} subject="guest usage">
        {({ items, notShown, checked, withoutHistory }) => (
          <div className="stack">
            <DataTable
              stackOnPhone
              label="Idle and oversized guests"
              rows={items}
              columns={columns}
              getRowId={(row) => String(row.vmid)}
              empty={checked === 0 ? 'Not enough data' : 'No idle or oversized guests'}
            />
            <p className="dim">
              Checked {formatCount(checked, 'running guest')}.
              {withoutHistory > 0 && ` Skipped ${withoutHistory} without three days of history.`}
              {notShown > 0 && ` ${notShown} more not shown.`}
            </p>
          </div>
        )}
      </QueryBoundary>
    </Panel>
  )
}
