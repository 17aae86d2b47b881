import { useMemo } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { Notice } from '../../components/status/Notice.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import type { HaOverview, ReplicationJobView } from '../../contract/rest.gen.ts'
import { capitalize, formatTimestamp, UNKNOWN } from '../../lib/format.ts'
import { ProxmoxLink } from '../clusters/resources/ProxmoxLink.tsx'
import { ReplicationBadge } from './badges.tsx'
import { GuestLink } from './GuestLink.tsx'
import { PickGuestButton } from './PickGuestButton.tsx'
import { RunNowButton } from './RunNowButton.tsx'

function formatLastSync({ lastSyncAt, state }: ReplicationJobView): string {
  if (lastSyncAt !== null) {
    return formatTimestamp(lastSyncAt)
  }
  return state === 'waiting' || state === 'failed' || state === 'running' ? 'Never' : UNKNOWN
}

const getColumns = (cluster: string): readonly Column<ReplicationJobView>[] => [
  {
    id: 'guest',
    header: 'Guest',
    rowHeader: true,
    wrap: true,
    value: ({ name }) => name,
    cell: (job) => (
      <>
        <GuestLink cluster={cluster} guest={job} />{' '}
        <span className="dim">
          {job.source} → {job.target}
        </span>
        {job.detail && <div className="dim">{job.detail}</div>}
      </>
    ),
  },
  {
    id: 'state',
    header: 'State',
    width: 96,
    value: ({ state }) => state,
    cell: ({ state }) => <ReplicationBadge state={state} />,
  },
  {
    id: 'last',
    header: 'Last replication',
    width: 170,
    hideBelow: 'sm',
    value: (job) => job.lastSyncAt,
    cell: formatLastSync,
  },
  {
    id: 'next',
    header: 'Next run',
    width: 170,
    hideBelow: 'md',
    value: (job) => job.nextSyncAt,
    cell: ({ nextSyncAt }) => (nextSyncAt === null ? UNKNOWN : formatTimestamp(nextSyncAt)),
  },
  {
    id: 'schedule',
    header: 'Schedule',
    width: 170,
    wrap: true,
    hideBelow: 'md',
    value: (job) => capitalize(job.schedule),
  },
  {
    id: 'actions',
    header: 'Actions',
    hideHeader: true,
    align: 'right',
    wrap: true,
    width: 120,
    cell: (job) => <RunNowButton cluster={cluster} job={job} />,
  },
]

export function ReplicationPanel({
  cluster,
  overview,
}: {
  readonly cluster: string
  readonly overview: HaOverview
}) {
  const { replication, replicationError } = overview
  const columns = useMemo(() => getColumns(cluster), [cluster])
  const createButton = <PickGuestButton cluster={cluster} kind="replicate" title="Create replication job" />
  return (
    <Panel title="Replication" actions={replication?.length !== 0 && createButton}>
      {replication === null ? (
        <Notice title="Replication state unknown" tone="warn">
          <p>{replicationError}</p>
        </Notice>
      ) : (
        <div className="stack">
          <DataTable
            label="Replication jobs"
            rows={replication}
            columns={columns}
            getRowId={({ id }) => id}
            empty={
              <EmptyState title="No replication jobs" action={createButton}>
                Replication copies a guest’s ZFS disks to another node, so that it can fail over.
              </EmptyState>
            }
          />
          {replication.length > 0 && (
            <div className="inline">
              <span className="dim grow">A failover loses the changes since the last replication.</span>
              <ProxmoxLink cluster={cluster} tab="replication" label="Edit jobs in Proxmox" />
            </div>
          )}
        </div>
      )}
    </Panel>
  )
}
