import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { Badge } from '../../../components/status/Badge.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import type { HostConfigBackupResult, HostConfigNode } from '../../../contract/rest.gen.ts'
import type { PageProps } from '../../../lib/routing/pageProps.ts'
import { SshSetupBanner } from '../../actions/ssh/SshRequired.tsx'
import { ConfirmIdentityForm, needsReauthentication } from '../../auth/ConfirmIdentityForm.tsx'
import { formatBackupTime } from '../formatBackupTime.ts'
import { backUpHostConfig, getHostConfigNodes, HOST_CONFIG_NODES_KEY } from './api.ts'
import { HostConfigVersionsDialog } from './HostConfigVersionsDialog.tsx'
import { getHostConfigStatus } from './hostConfigStatus.ts'

const getRowId = ({ cluster, node }: HostConfigNode) => `${cluster}/${node}`

const getTimeColumn = (field: 'checkedAt' | 'createdAt', header: string): Column<HostConfigNode> => ({
  id: field,
  header,
  value: ({ versions: [latest] }) => (latest ? Date.parse(latest[field]) : null),
  cell: ({ versions: [latest] }) => (latest ? formatBackupTime(latest[field]) : '—'),
  width: 150,
  hideBelow: 'sm',
})

function StatusCell({ node }: { readonly node: HostConfigNode }) {
  const { label, tone } = getHostConfigStatus(node, Date.now())
  return (
    <>
      <Badge tone={tone}>{label}</Badge> {node.error}
    </>
  )
}

const describeResult = ({ changed, version }: HostConfigBackupResult): string =>
  changed
    ? `Backed up the configuration of ${version.node}.`
    : `The configuration of ${version.node} has not changed.`

export default function HostConfigTab({ cluster }: PageProps) {
  const client = useQueryClient()
  const [opened, setOpened] = useState<HostConfigNode | null>(null)
  const nodes = useQuery({
    queryKey: [HOST_CONFIG_NODES_KEY, cluster],
    queryFn: () => getHostConfigNodes(cluster),
  })
  const backup = useMutation({
    mutationFn: backUpHostConfig,
    onSettled: () => client.invalidateQueries({ queryKey: [HOST_CONFIG_NODES_KEY] }),
  })
  const { mutate: backUp, isPending: busy } = backup
  const columns = useMemo<readonly Column<HostConfigNode>[]>(
    () => [
      { id: 'node', header: 'Node', value: (row) => (cluster ? row.node : getRowId(row)), rowHeader: true },
      { id: 'status', header: 'Status', cell: (row) => <StatusCell node={row} />, wrap: true },
      getTimeColumn('checkedAt', 'Last backup'),
      getTimeColumn('createdAt', 'Last change'),
      {
        id: 'actions',
        header: 'Actions',
        cell: (row) => (
          <>
            {row.versions.length > 0 && (
              <button type="button" className="btn btn-small" onClick={() => setOpened(row)}>
                View versions ({row.versions.length})
              </button>
            )}{' '}
            {row.canBackUp && (
              <button type="button" className="btn btn-small" disabled={busy} onClick={() => backUp(row)}>
                Back up now
              </button>
            )}
          </>
        ),
        width: 260,
        align: 'right',
        wrap: true,
        hideHeader: true,
      },
    ],
    [cluster, busy, backUp],
  )
  const locked = needsReauthentication(backup.error)

  return (
    <>
      <p className="dim">
        Encrypted copies of /etc/pve and each node’s network, storage and boot configuration, without private
        keys. After a node’s first backup, it is backed up daily.
      </p>
      <SshSetupBanner cluster={cluster} reason="Jarvis needs it to back up a node’s configuration." />
      <p role="status">
        {backup.isPending && `Backing up the configuration of ${backup.variables.node}…`}
        {backup.isSuccess && describeResult(backup.data)}
      </p>
      <ErrorMessage error={locked ? null : backup.error} />
      <Panel title="Nodes" flush>
        <QueryBoundary query={nodes} subject="configuration backups">
          {(rows) => (
            <DataTable
              label="Host configuration backups"
              rows={rows}
              columns={columns}
              getRowId={getRowId}
              empty="No nodes"
            />
          )}
        </QueryBoundary>
      </Panel>
      {locked && (
        <TitledDialog title="Back up host configuration" onClose={backup.reset}>
          <ConfirmIdentityForm
            purpose="back up the configuration"
            onConfirmed={() => backup.variables && backUp(backup.variables)}
            onCancel={backup.reset}
          />
        </TitledDialog>
      )}
      {opened?.versions[0] && (
        <HostConfigVersionsDialog node={opened} latest={opened.versions[0]} onClose={() => setOpened(null)} />
      )}
    </>
  )
}
