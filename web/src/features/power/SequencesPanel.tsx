import { useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../components/overlays/RemoveDialog.tsx'
import { Badge, type BadgeTone } from '../../components/status/Badge.tsx'
import type {
  PowerReadiness,
  PowerSequence,
  PowerSequenceState,
  PowerSequenceStep,
} from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { ActionButton } from '../actions/buttons/ActionButton.tsx'
import { useHasRole } from '../auth/store.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { discardSequence } from './api.ts'
import { ShutdownDialog } from './ShutdownDialog.tsx'
import './power.css'

/** The states of a sequence on which no run is working. */
const states: Readonly<Record<PowerSequenceState, readonly [label: string, tone: BadgeTone]>> = {
  shuttingDown: ['Shutdown interrupted', 'warn'],
  paused: ['Paused', 'warn'],
  off: ['Off', 'neutral'],
  starting: ['Start interrupted', 'warn'],
  incomplete: ['Incomplete', 'bad'],
  completed: ['Finished', 'ok'],
}

const steps: Readonly<Record<PowerSequenceStep, string>> = {
  prepare: 'Recording what is running…',
  suspendHa: 'Suspending HA…',
  stopGuests: 'Shutting down guests…',
  setCephFlag: 'Setting Ceph’s noout flag…',
  powerOff: 'Powering off nodes…',
  wake: 'Waking nodes…',
  waitForCeph: 'Waiting for Ceph…',
  startGuests: 'Starting guests…',
  restoreSettings: 'Restoring HA and Ceph…',
  runChecks: 'Running service checks…',
}

interface Props {
  readonly cluster: Cluster

  /** Newest first. */
  readonly sequences: readonly PowerSequence[]

  /** Undefined while the user cannot shut down the cluster. */
  readonly readiness: PowerReadiness | undefined
}

export function SequencesPanel({ cluster: { key, header, nodes }, sequences, readiness }: Props) {
  const [isDialogOpen, setDialogOpen] = useState(false)
  const open = sequences.filter(({ state }) => state !== 'completed')
  const finished = sequences.filter(({ state }) => state === 'completed')
  const hasOfflineNode =
    header.blindSince !== null || [...nodes.values()].some(({ status }) => status === 'offline')
  const actions = (
    <>
      {open.length === 0 && hasOfflineNode && <StartButton cluster={key} name={header.name} node={null} />}
      {readiness && (
        <button type="button" className="btn" onClick={() => setDialogOpen(true)}>
          Shut down…
        </button>
      )}
    </>
  )

  return (
    <Panel title="Shutdown and start" actions={actions}>
      <div className="stack">
        {sequences.length === 0 && <p className="dim">No shutdowns</p>}
        {open.map((sequence) => (
          <OpenSequence key={sequence.id} sequence={sequence} name={header.name} />
        ))}
        {finished.map((sequence, index) => (
          <details key={sequence.id} open={index === 0 && open.length === 0}>
            <summary>
              <Heading sequence={sequence} name={header.name} />
            </summary>
            <Details sequence={sequence} />
          </details>
        ))}
      </div>
      {isDialogOpen && readiness && (
        <ShutdownDialog
          cluster={key}
          name={header.name}
          readiness={readiness}
          onClose={() => setDialogOpen(false)}
        />
      )}
    </Panel>
  )
}

interface SequenceProps {
  readonly sequence: PowerSequence

  /** The cluster's name. */
  readonly name: string
}

function OpenSequence({ sequence, name }: SequenceProps) {
  const { cluster, id, node, isRunning } = sequence
  const isAdmin = useHasRole('admin')
  const queryClient = useQueryClient()
  const [isDiscarding, setDiscarding] = useState(false)

  return (
    <div className="stack">
      <p role="status">
        <Heading sequence={sequence} name={name} />
      </p>
      <Details sequence={sequence} />
      {!isRunning && (
        <div className="inline">
          <StartButton cluster={cluster} name={name} node={node} />
          {isAdmin && (
            <button type="button" className="btn" onClick={() => setDiscarding(true)}>
              Discard record…
            </button>
          )}
        </div>
      )}
      {isDiscarding && (
        <RemoveDialog
          title={`Discard the record of the shutdown of ${node ?? name}?`}
          confirmLabel="Discard record"
          remove={() => discardSequence(cluster, id)}
          onDone={() => void queryClient.invalidateQueries({ queryKey: ['power', cluster] })}
          onClose={() => setDiscarding(false)}
        >
          <p>
            Jarvis will not start the guests, and will not restore HA, Ceph’s noout flag or “Start at boot”.
          </p>
        </RemoveDialog>
      )}
    </div>
  )
}

function StartButton({
  cluster,
  name,
  node,
}: {
  readonly cluster: string
  readonly name: string
  readonly node: string | null
}) {
  const request = {
    title: `Start ${node ?? name}`,
    confirmLabel: node ? 'Start node' : 'Start cluster',
    tool: 'start_cluster',
    args: { node: node ?? undefined, cluster },
  }
  return (
    <ActionButton cluster={cluster} request={request}>
      Start {node ?? 'cluster'}
    </ActionButton>
  )
}

function Heading({ sequence, name }: SequenceProps) {
  const { state, step, isRunning, isAutomatic, requestedBy, startProblems } = sequence
  const [label, tone] = states[state]
  const requester = isAutomatic ? 'the power plan' : requestedBy
  return (
    <>
      {isRunning ? (
        <Badge tone="info">{steps[step ?? 'prepare']}</Badge>
      ) : (
        <Badge tone={tone === 'ok' && startProblems.length > 0 ? 'warn' : tone}>{label}</Badge>
      )}{' '}
      {sequence.node ?? name}, {formatTimestamp(sequence.startedAt)}
      {requester && `, requested by ${requester}`}
    </>
  )
}

function Details({ sequence }: { readonly sequence: PowerSequence }) {
  const problems = [...new Set([...sequence.startProblems, ...sequence.shutdownProblems])]
  return (
    <>
      {sequence.message && <p>{sequence.message}</p>}
      {problems.length > 0 && (
        <ul className="power-list" aria-label="Problems">
          {problems.map((problem) => (
            <li key={problem}>{problem}</li>
          ))}
        </ul>
      )}
    </>
  )
}
