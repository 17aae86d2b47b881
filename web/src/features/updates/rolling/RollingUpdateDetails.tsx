import { Badge, type BadgeTone } from '../../../components/status/Badge.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import type {
  RollingUpdate,
  RollingUpdateNode,
  RollingUpdateState,
  RollingUpdateStep,
} from '../../../contract/rest.gen.ts'
import { capitalize, formatTimestamp } from '../../../lib/format.ts'

const tones: Readonly<Record<RollingUpdateState, BadgeTone>> = {
  running: 'info',
  pausing: 'info',
  paused: 'warn',
  stopped: 'warn',
  interrupted: 'warn',
  failed: 'bad',
  completed: 'ok',
}

const stepLabels: Readonly<Record<RollingUpdateStep, string>> = {
  check: 'Check quorum, Ceph and packages',
  drain: 'Migrate guests away',
  upgrade: 'Update packages',
  reboot: 'Reboot',
  return: 'Bring guests back',
}

function describeState({ state, step, incomplete, omitted }: RollingUpdateNode): string {
  if (state === 'inProgress') {
    return `At step: ${stepLabels[step ?? 'check']}`
  }
  return incomplete || (omitted && state === 'done') ? 'Incomplete' : capitalize(state)
}

const columns: readonly Column<RollingUpdateNode>[] = [
  { id: 'name', header: 'Node', cell: (node) => node.name, rowHeader: true },
  { id: 'state', header: 'Status', cell: describeState, wrap: true },
  {
    id: 'details',
    header: 'Details',
    wrap: true,
    cell: ({ name, notes, manualSteps }) => (
      <>
        {notes.join(' ')}
        {manualSteps.length > 0 && (
          <ol aria-label={`Manual steps for ${name}`}>
            {manualSteps.map((step) => (
              <li key={step}>{step}</li>
            ))}
          </ol>
        )}
      </>
    ),
  },
]

export function RollingUpdateHeading({ update }: { readonly update: RollingUpdate }) {
  const isIncomplete =
    update.state === 'completed' && update.nodes.some((node) => node.incomplete || node.omitted)
  return (
    <>
      <Badge tone={isIncomplete ? 'warn' : tones[update.state]}>
        {isIncomplete ? 'Incomplete' : capitalize(update.state)}
      </Badge>{' '}
      Started {formatTimestamp(update.startedAt)}
      {update.requestedBy && `, requested by ${update.requestedBy}`}
    </>
  )
}

export function RollingUpdateDetails({ update }: { readonly update: RollingUpdate }) {
  return (
    <div className="stack">
      {update.message && <p>{update.message}</p>}
      <DataTable
        label={`Nodes of the update started ${formatTimestamp(update.startedAt)}`}
        rows={update.nodes}
        columns={columns}
        getRowId={(node) => node.name}
      />
    </div>
  )
}
