import { useQuery } from '@tanstack/react-query'
import { DescriptionList } from '../../components/layout/DescriptionList.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import type { ServiceCheckChange, ServiceCheckItem } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { getServiceCheckHistory, SERVICE_CHECKS_KEY } from './api.ts'
import { describeAvailability } from './availability.ts'
import { CheckStatusBadge } from './CheckStatusBadge.tsx'

const PERIODS = [
  ['Last 24 hours', 24],
  ['Last 7 days', 7 * 24],
  ['Last 30 days', 30 * 24],
] as const

const columns: readonly Column<ServiceCheckChange>[] = [
  { id: 'at', header: 'Time', cell: (row) => formatTimestamp(row.at), rowHeader: true },
  { id: 'status', header: 'Status', cell: (row) => <CheckStatusBadge status={row.status} /> },
  { id: 'message', header: 'Result', cell: (row) => row.message, wrap: true },
]

interface Props {
  readonly check: ServiceCheckItem
  readonly onClose: () => void
}

export function CheckHistoryDialog({ check, onClose }: Props) {
  const history = useQuery({
    queryKey: [SERVICE_CHECKS_KEY, check.cluster, 'history', check.id],
    queryFn: () => getServiceCheckHistory(check.id),
    staleTime: 0,
  })
  return (
    <TitledDialog title={`History of ${check.name}`} wide onClose={onClose}>
      <QueryBoundary query={history} subject="the history">
        {({ hours, changes }) => (
          <div className="stack">
            <DescriptionList
              rows={PERIODS.map(([label, length]) => [
                label,
                describeAvailability(hours, length, history.dataUpdatedAt),
              ])}
            />
            <DataTable
              label="Status changes"
              rows={changes}
              columns={columns}
              getRowId={(row) => `${row.at} ${row.status}`}
              empty="No results"
            />
          </div>
        )}
      </QueryBoundary>
    </TitledDialog>
  )
}
