import { Panel } from '../../../components/layout/Panel.tsx'
import { Badge, type BadgeTone } from '../../../components/status/Badge.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import type { GuestUpdate, GuestUpdateState } from '../../../contract/rest.gen.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import { useActionsBlocked } from '../../actions/permissions/useActionsBlocked.ts'
import { runTool } from '../../actions/runs/runTool.ts'
import { useIsSnapshotGone } from '../../actions/runs/useIsSnapshotGone.ts'
import { useHasRole } from '../../auth/store.ts'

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

const UNDOABLE: readonly GuestUpdateState[] = ['failed', 'unknown', 'interrupted', 'notVerified']
const UNCHANGED: readonly GuestUpdateState[] = ['pending', 'upToDate', 'skipped', 'blocked']

const getDisplay = ({ state, gap }: GuestUpdate): (typeof states)[GuestUpdateState] =>
  state === 'updated' && gap ? { label: 'Partly verified', tone: 'warn' } : states[state]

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
    value: (update) => getDisplay(update).label,
    cell: (update) => <GuestUpdateBadge update={update} />,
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
  {
    id: 'snapshot',
    header: 'Snapshot',
    value: ({ snapshot, backup }) => snapshot ?? (backup && 'Backup instead'),
    width: 150,
    hideBelow: 'md',
  },
]

export function GuestUpdateBadge({ update }: { readonly update: GuestUpdate }) {
  const { tone, label } = getDisplay(update)
  return <Badge tone={tone}>{label}</Badge>
}

/** Offered only for a guest's latest update, because an older snapshot would also undo the later ones. */
function RollBackButton({ update }: { readonly update: GuestUpdate }) {
  const { cluster, vmid, name, snapshot, state } = update
  const blockedReason = useActionsBlocked()
  const isOffered = useHasRole('operator') && Boolean(snapshot) && UNDOABLE.includes(state)
  const isGone = useIsSnapshotGone(cluster, isOffered ? vmid : undefined, snapshot ?? null)
  if (!isOffered || isGone) {
    return null
  }
  const rollBack = () =>
    runTool({
      title: `Roll back ${name} (${vmid}) to ${snapshot}`,
      confirmLabel: 'Roll back',
      tool: 'rollback_snapshot',
      args: { guest: vmid, cluster, name: snapshot },
    })
  return (
    <button
      type="button"
      className="btn btn-small"
      disabled={blockedReason !== null}
      title={blockedReason ?? undefined}
      onClick={() => void rollBack()}
    >
      Roll back
    </button>
  )
}

interface Props {
  readonly title: string
  readonly updates: readonly GuestUpdate[]
}

export function GuestUpdateHistory({ title, updates }: Props) {
  const isLatest = (update: GuestUpdate) =>
    updates.find(({ vmid, state }) => vmid === update.vmid && !UNCHANGED.includes(state)) === update
  const details: Column<GuestUpdate> = {
    id: 'message',
    header: 'Details',
    cell: (update) => (
      <>
        {update.message} {isLatest(update) && <RollBackButton update={update} />}
      </>
    ),
    wrap: true,
  }
  return (
    <Panel title={title} flush>
      <DataTable
        label={title}
        rows={updates}
        columns={[...columns, details]}
        getRowId={(update) => update.id}
      />
    </Panel>
  )
}
