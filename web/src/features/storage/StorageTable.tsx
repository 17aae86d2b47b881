import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import { UsageBar } from '../../components/status/UsageBar.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import type { Problem } from '../../contract/rest.gen.ts'
import { capitalize, formatBytes, formatCount, UNKNOWN } from '../../lib/format.ts'
import { nodePath, storagePath } from '../../lib/routing/paths.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { getStatusRowTone } from '../clusters/resources/resourceStatus.ts'
import { StatusBadge } from '../clusters/resources/StatusBadge.tsx'
import { ProblemMarker } from '../problems/ProblemMarker.tsx'
import { getProblemTone } from '../problems/problemDisplay.ts'
import { useProblemLookup } from '../problems/useProblems.ts'
import { ForecastLabel } from './ForecastLabel.tsx'
import { OutlookError } from './OutlookError.tsx'
import { getProblemNodes, type StorageRow } from './storageRows.ts'
import { getContentName, USAGE_THRESHOLDS } from './storageText.ts'
import { useStorageRows } from './useStorageRows.ts'

type Row = StorageRow & { readonly problems: readonly Problem[] | undefined }

const getFreeBytes = ({ storage, usedFraction }: StorageRow) => (usedFraction === null ? null : storage.free)

function NodesCell({ row }: { readonly row: StorageRow }) {
  const { cluster, storage, outlook } = row
  if (storage.node !== null) {
    return <Link to={nodePath(cluster, storage.node)}>{storage.node}</Link>
  }
  const problems = getProblemNodes(row)
  if (problems.length > 0) {
    const text = problems.map(({ node, status }) => `${capitalize(status)} on ${node}`).join(', ')
    return (
      <span className="text-warn" title={text}>
        Shared · {text}
      </span>
    )
  }
  return outlook?.nodes.length ? `Shared, ${formatCount(outlook.nodes.length, 'node')}` : 'Shared'
}

const allColumns: readonly Column<Row>[] = [
  {
    id: 'name',
    header: 'Name',
    rowHeader: true,
    alwaysVisible: true,
    value: ({ storage }) => storage.name,
    cell: ({ cluster, storage, problems }) => (
      <>
        <Link to={storagePath(cluster, storage)}>{storage.name}</Link>
        <ProblemMarker problems={problems} target={`storage/${storage.id}`} />
      </>
    ),
  },
  { id: 'cluster', header: 'Cluster', width: 110, hideBelow: 'sm', value: (row) => row.clusterName },
  {
    id: 'nodes',
    header: 'Nodes',
    width: 210,
    wrap: true,
    value: ({ storage }) => storage.node ?? '',
    cell: (row) => <NodesCell row={row} />,
  },
  {
    id: 'status',
    header: 'Status',
    width: 105,
    hideBelow: 'sm',
    value: (row) => row.status,
    cell: (row) => <StatusBadge status={row.status} />,
  },
  {
    id: 'usage',
    header: 'Usage',
    width: 160,
    descFirst: true,
    value: (row) => row.usedFraction,
    cell: ({ storage, status, usedFraction }) =>
      status === 'available' ? (
        <UsageBar label={`Usage of ${storage.name}`} fraction={usedFraction} {...USAGE_THRESHOLDS} />
      ) : (
        <span className={`text-${getStatusRowTone(status)}`}>{capitalize(status)}</span>
      ),
  },
  {
    id: 'free',
    header: 'Free',
    width: 85,
    align: 'right',
    hideBelow: 'sm',
    value: getFreeBytes,
    cell: (row) => formatBytes(getFreeBytes(row)),
  },
  {
    id: 'size',
    header: 'Size',
    width: 85,
    align: 'right',
    descFirst: true,
    hideBelow: 'md',
    value: ({ storage }) => storage.total,
    cell: ({ storage }) => formatBytes(storage.total),
  },
  {
    id: 'forecast',
    header: 'Forecast',
    width: 140,
    hideBelow: 'sm',
    value: ({ outlook }) => outlook?.daysUntilFull,
    cell: ({ status, outlook }) => (status === 'available' ? <ForecastLabel outlook={outlook} /> : UNKNOWN),
  },
  { id: 'type', header: 'Type', width: 85, hideBelow: 'md', value: ({ storage }) => storage.type },
  {
    id: 'content',
    header: 'Content',
    width: 260,
    wrap: true,
    hideBelow: 'lg',
    value: ({ storage }) => storage.content.map(getContentName).join(', '),
  },
]

const nodeColumns = allColumns.filter(({ id }) => ['name', 'usage', 'free'].includes(id))
const singleClusterColumns = allColumns.filter(({ id }) => id !== 'cluster')

interface Props {
  readonly clusters: readonly Cluster[]
  /** Shows a compact table of one node's storages. */
  readonly node?: string
}

export function StorageTable({ clusters, node }: Props) {
  const { rows: storageRows, outlookError } = useStorageRows(clusters, node)
  const findProblems = useProblemLookup(clusters.length === 1 ? (clusters[0]?.key ?? '') : '')
  const rows = useMemo(
    () =>
      storageRows.map((row) => ({
        ...row,
        problems: findProblems(row.cluster, `storage/${row.storage.id}`),
      })),
    [storageRows, findProblems],
  )
  const isCompact = node !== undefined
  const fullColumns = clusters.length > 1 ? allColumns : singleClusterColumns
  const rowTone = (row: Row) =>
    getProblemTone(row.problems) ??
    getStatusRowTone(row.status) ??
    (!isCompact && getProblemNodes(row).length > 0 ? 'warn' : undefined)
  if (clusters.every(({ storages }) => storages.size === 0)) {
    return null
  }
  return (
    <>
      <OutlookError error={outlookError} />
      <DataTable
        label="Storage"
        rows={rows}
        columns={isCompact ? nodeColumns : fullColumns}
        getRowId={(row) => `${row.cluster}/${row.storage.id}`}
        rowTone={rowTone}
        columnChooserKey={isCompact ? undefined : 'storage'}
        toolbar={isCompact ? undefined : <span className="dim">{formatCount(rows.length, 'storage')}</span>}
        empty="No storage"
      />
    </>
  )
}
