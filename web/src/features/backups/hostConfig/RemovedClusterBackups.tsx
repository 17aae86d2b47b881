import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import type { HostConfigNode } from '../../../contract/rest.gen.ts'
import { getClusters } from '../../clusters/api.ts'
import { formatBackupTime } from '../formatBackupTime.ts'
import { getHostConfigNodes, HOST_CONFIG_NODES_KEY } from './api.ts'
import { HostConfigVersionsDialog } from './HostConfigVersionsDialog.tsx'

const TITLE = 'Host configuration backups of removed clusters'

/** The Backups page belongs to a cluster, so the backups that outlive their cluster are listed here. */
export function RemovedClusterBackups() {
  const [opened, setOpened] = useState<HostConfigNode | null>(null)
  const clusters = useQuery({ queryKey: ['clusters'], queryFn: getClusters })
  const keys = clusters.data?.map((cluster) => cluster.key)
  // The keys are part of the query, so that it runs again when a cluster is removed.
  const nodes = useQuery({
    queryKey: [HOST_CONFIG_NODES_KEY, '', keys],
    queryFn: () => getHostConfigNodes(''),
    enabled: keys !== undefined,
  })
  const rows = nodes.data?.filter((node) => node.versions.length > 0 && !keys?.includes(node.cluster)) ?? []
  if (rows.length === 0) {
    return <ErrorMessage error={nodes.error} />
  }
  const columns: readonly Column<HostConfigNode>[] = [
    { id: 'node', header: 'Node', value: (row) => `${row.cluster}/${row.node}`, rowHeader: true },
    {
      id: 'checkedAt',
      header: 'Last backup',
      cell: ({ versions: [latest] }) => latest && formatBackupTime(latest.checkedAt),
      hideBelow: 'sm',
    },
    {
      id: 'actions',
      header: 'Actions',
      cell: (row) => (
        <button type="button" className="btn btn-small" onClick={() => setOpened(row)}>
          View versions ({row.versions.length})
        </button>
      ),
      width: 170,
      align: 'right',
      hideHeader: true,
    },
  ]
  return (
    <Panel title={TITLE} flush>
      <DataTable
        label={TITLE}
        rows={rows}
        columns={columns}
        getRowId={(row) => `${row.cluster}/${row.node}`}
        empty="No backups"
      />
      {opened?.versions[0] && (
        <HostConfigVersionsDialog node={opened} latest={opened.versions[0]} onClose={() => setOpened(null)} />
      )}
    </Panel>
  )
}
