import { useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { Badge, type BadgeTone } from '../../../components/Badge.tsx'
import { type Column, DataTable } from '../../../components/DataTable.tsx'
import { Panel } from '../../../components/Panel.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import type { GuestUpdate, GuestUpdateState } from '../../../contract/rest.gen.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import type { PageProps } from '../../../lib/pageProps.ts'
import { useOnToolRunFinished } from '../../actions/useOnToolRunFinished.ts'
import { useHasRole } from '../../auth/store.ts'
import { useScopedClusters } from '../../clusters/useScopedClusters.ts'
import { getGuestUpdates } from './api.ts'
import { GuestUpdateDialog } from './GuestUpdateDialog.tsx'

const REFRESH_INTERVAL_MS = 3000

const states: Readonly<Record<GuestUpdateState, { label: string; tone: BadgeTone }>> = {
  pending: { label: 'Pending', tone: 'neutral' },
  running: { label: 'Running', tone: 'info' },
  updated: { label: 'Updated', tone: 'ok' },
  upToDate: { label: 'Up to date', tone: 'ok' },
  notVerified: { label: 'Not verified', tone: 'warn' },
  skipped: { label: 'Skipped', tone: 'neutral' },
  blocked: { label: 'Blocked', tone: 'warn' },
  rolledBack: { label: 'Rolled back', tone: 'warn' },
  failed: { label: 'Failed', tone: 'bad' },
  unknown: { label: 'Unknown', tone: 'bad' },
  interrupted: { label: 'Interrupted', tone: 'bad' },
}

const columns: readonly Column<GuestUpdate>[] = [
  {
    id: 'guest',
    header: 'Guest',
    value: ({ name, vmid }) => `${name} (${vmid})`,
    rowHeader: true,
    width: 180,
  },
  {
    id: 'state',
    header: 'Result',
    value: ({ state }) => states[state].label,
    cell: ({ state }) => <Badge tone={states[state].tone}>{states[state].label}</Badge>,
    width: 120,
  },
  {
    id: 'started',
    header: 'Started',
    value: ({ startedAt }) => startedAt,
    cell: ({ startedAt }) => formatTimestamp(startedAt),
    width: 180,
    hideBelow: 'sm',
  },
  { id: 'snapshot', header: 'Snapshot', value: ({ snapshot }) => snapshot, width: 150, hideBelow: 'md' },
  { id: 'message', header: 'Details', cell: ({ message }) => message, wrap: true },
]

export default function GuestUpdatesTab({ cluster }: PageProps) {
  const clusters = useScopedClusters(cluster)
  const updates = useQuery({
    queryKey: ['guestUpdates', cluster],
    queryFn: () => getGuestUpdates(cluster),
    refetchInterval: REFRESH_INTERVAL_MS,
  })
  useOnToolRunFinished(() => void updates.refetch())
  return (
    <QueryBoundary query={updates} subject="guest updates">
      {({ items }) =>
        clusters.map(({ key, header }) => (
          <ClusterUpdates key={key} cluster={key} name={header.name} allUpdates={items} />
        ))
      }
    </QueryBoundary>
  )
}

interface ClusterUpdatesProps {
  readonly cluster: string
  readonly name: string
  readonly allUpdates: readonly GuestUpdate[]
}

function ClusterUpdates({ cluster, name, allUpdates }: ClusterUpdatesProps) {
  const isOperator = useHasRole('operator')
  const [isDialogOpen, setDialogOpen] = useState(false)
  const rows = useMemo(() => allUpdates.filter((update) => update.cluster === cluster), [allUpdates, cluster])
  const actions = isOperator && (
    <button type="button" className="btn btn-small" onClick={() => setDialogOpen(true)}>
      Update guests…
    </button>
  )
  return (
    <Panel title={name} actions={actions} flush>
      <DataTable
        label={`Guest updates in ${name}`}
        rows={rows}
        columns={columns}
        getRowId={(update) => update.id}
        empty="No guest updates"
      />
      {isDialogOpen && (
        <GuestUpdateDialog cluster={cluster} name={name} onClose={() => setDialogOpen(false)} />
      )}
    </Panel>
  )
}
