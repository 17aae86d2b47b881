import { Panel } from '../../../components/layout/Panel.tsx'
import { Badge, type BadgeTone } from '../../../components/status/Badge.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import type { GuestUpdate, GuestUpdateState } from '../../../contract/rest.gen.ts'
import { formatTimestamp } from '../../../lib/format.ts'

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
    cell: ({ state }) => <GuestUpdateBadge state={state} />,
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
  { id: 'message', header: 'Details', cell: ({ message }) => message, wrap: true },
]

export function GuestUpdateBadge({ state }: { readonly state: GuestUpdateState }) {
  return <Badge tone={states[state].tone}>{states[state].label}</Badge>
}

interface Props {
  readonly title: string
  readonly updates: readonly GuestUpdate[]
}

export function GuestUpdateHistory({ title, updates }: Props) {
  return (
    <Panel title={title} flush>
      <DataTable label={title} rows={updates} columns={columns} getRowId={(update) => update.id} />
    </Panel>
  )
}
