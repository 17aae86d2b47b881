import { useQuery } from '@tanstack/react-query'
import { Panel } from '../../components/layout/Panel.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import { formatBytes, formatPercent, safeRatio, UNKNOWN } from '../../lib/format.ts'
import { ForecastLabel } from '../storage/ForecastLabel.tsx'
import { capacityQuery, type Forecast, type NodeAllocation, type StorageAllocation } from './api.ts'

type Amount = number | null | undefined

/** Shows "48 GiB of 32 GiB (150%)", and sorts by the percentage. */
function shareColumn<T>(
  header: string,
  getAmounts: (row: T) => readonly [Amount, Amount],
  format: (amount: number) => string = formatBytes,
): Column<T> {
  return {
    id: header,
    header,
    width: 210,
    descFirst: true,
    value: (row) => safeRatio(...getAmounts(row)),
    cell: (row) => {
      const [part, total] = getAmounts(row)
      return typeof part === 'number' && total
        ? `${format(part)} of ${format(total)} (${formatPercent(part / total)})`
        : UNKNOWN
    },
  }
}

const forecastColumn = <T extends Forecast>(header: string): Column<T> => ({
  id: 'forecast',
  header,
  width: 160,
  value: (row) => row.daysUntilFull,
  cell: ({ trend, daysUntilFull }) => (
    <ForecastLabel outlook={{ trend, daysUntilFull: daysUntilFull ?? null }} />
  ),
})

const nodeColumns: readonly Column<NodeAllocation>[] = [
  { id: 'node', header: 'Node', rowHeader: true, value: (row) => row.node },
  shareColumn<NodeAllocation>('Allocated vCPUs', (row) => [row.allocatedCpus, row.cpus], String),
  shareColumn<NodeAllocation>('Allocated memory', (row) => [row.allocatedMemoryBytes, row.memoryBytes]),
  {
    id: 'stopped',
    header: 'Memory of stopped guests',
    align: 'right',
    hideBelow: 'md',
    value: (row) => row.stoppedMemoryBytes,
    cell: (row) => formatBytes(row.stoppedMemoryBytes),
  },
  {
    id: 'available',
    header: 'Available memory',
    align: 'right',
    value: (row) => row.availableMemoryBytes,
    cell: (row) => formatBytes(row.availableMemoryBytes),
  },
  forecastColumn<NodeAllocation>('Memory forecast'),
]

const storageColumns: readonly Column<StorageAllocation>[] = [
  { id: 'storage', header: 'Storage', rowHeader: true, value: (row) => row.id },
  shareColumn<StorageAllocation>('Allocated to guest disks', (row) => [row.allocatedBytes, row.totalBytes]),
  shareColumn<StorageAllocation>('Used', (row) => [row.usedBytes, row.totalBytes]),
  forecastColumn<StorageAllocation>('Forecast'),
]

export function AllocationPanel({ cluster }: { readonly cluster: string }) {
  const query = useQuery(capacityQuery(cluster))
  return (
    <Panel title="Allocation and forecast">
      <QueryBoundary query={query} subject="capacity">
        {({ nodes, storages }) => (
          <div className="stack">
            <DataTable
              stackOnPhone
              label="Node allocation"
              rows={nodes}
              columns={nodeColumns}
              getRowId={(row) => row.node}
            />
            <DataTable
              stackOnPhone
              label="Storage allocation"
              rows={storages}
              columns={storageColumns}
              getRowId={(row) => row.id}
              empty="No storage"
            />
          </div>
        )}
      </QueryBoundary>
    </Panel>
  )
}
