import { useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Details } from '../../components/layout/Details.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../components/overlays/RemoveDialog.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { Stages } from '../../components/status/Stages.tsx'
import type { PowerSequence } from '../../contract/rest.gen.ts'
import { formatCount, formatTimestamp } from '../../lib/format.ts'
import { ActionButton } from '../actions/buttons/ActionButton.tsx'
import { useHasRole } from '../auth/store.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { discardSequence } from './api.ts'
import { describeSequence, getSubject } from './powerText.ts'
import { getSequenceStages } from './sequenceTimeline.ts'
import './power.css'

interface Props {
  readonly cluster: Cluster

  /** Newest first. */
  readonly sequences: readonly PowerSequence[]
}

interface SequenceProps {
  readonly cluster: Cluster
  readonly sequence: PowerSequence
}

/** The shutdowns that are not undone yet, or the start of nodes that are off for another reason. */
export function SequencesPanel({ cluster, sequences }: Props) {
  const open = sequences.filter(({ state }) => state !== 'completed')
  const hasOfflineNode =
    cluster.header.unreachableSince !== null ||
    [...cluster.nodes.values()].some(({ status }) => status === 'offline')
  if (open.length === 0 && !hasOfflineNode) {
    return null
  }
  return (
    <Panel
      title="Shutdown and start"
      actions={open.length === 0 && <StartButton cluster={cluster} node={null} />}
    >
      <div className="stack">
        {open.length === 0 && <p className="dim">A node is not responding. Jarvis did not shut it down.</p>}
        {open.map((sequence) => (
          <OpenSequence key={sequence.id} sequence={sequence} cluster={cluster} />
        ))}
      </div>
    </Panel>
  )
}

export function PastSequencesPanel({ cluster, sequences }: Props) {
  const [latest, ...earlier] = sequences.filter(({ state }) => state === 'completed')
  if (!latest) {
    return null
  }
  return (
    <Panel title="Last shutdown">
      <div className="stack">
        <PastSequence sequence={latest} cluster={cluster} />
        {earlier.length > 0 && (
          <Details title={formatCount(earlier.length, 'earlier shutdown')}>
            {earlier.map((sequence) => (
              <PastSequence key={sequence.id} sequence={sequence} cluster={cluster} />
            ))}
          </Details>
        )}
      </div>
    </Panel>
  )
}

function describeOrigin({ startedAt, isAutomatic, requestedBy }: PowerSequence): string {
  const requester = isAutomatic ? 'the power plan' : requestedBy
  return `${formatTimestamp(startedAt)}${requester ? `, requested by ${requester}` : ''}`
}

function PastSequence({ sequence, cluster }: SequenceProps) {
  return (
    <div>
      <p>
        <Badge tone={sequence.startProblems.length > 0 ? 'warn' : 'ok'}>Finished</Badge>{' '}
        {describeSequence(sequence, cluster)} <span className="dim">{describeOrigin(sequence)}</span>
      </p>
      <Outcome sequence={sequence} />
    </div>
  )
}

function OpenSequence({ sequence, cluster }: SequenceProps) {
  const { id, node, isRunning } = sequence
  const isAdmin = useHasRole('admin')
  const queryClient = useQueryClient()
  const [isDiscarding, setDiscarding] = useState(false)

  return (
    <div className="stack">
      <p role="status">
        <strong className="power-state">{describeSequence(sequence, cluster)}</strong>{' '}
        <span className="dim">{describeOrigin(sequence)}</span>
      </p>
      <Stages label="Progress" stages={getSequenceStages(sequence, cluster)} />
      <Outcome sequence={sequence} />
      {!isRunning && (
        <div className="inline">
          <StartButton cluster={cluster} node={node} />
          {isAdmin && (
            <button type="button" className="btn" onClick={() => setDiscarding(true)}>
              Discard record…
            </button>
          )}
        </div>
      )}
      {isDiscarding && (
        <RemoveDialog
          title={`Discard the record of the shutdown of ${node ?? getSubject(cluster)}?`}
          confirmLabel="Discard record"
          remove={() => discardSequence(cluster.key, id)}
          onDone={() => void queryClient.invalidateQueries({ queryKey: ['power', cluster.key] })}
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

function StartButton({ cluster, node }: { readonly cluster: Cluster; readonly node: string | null }) {
  const subject = node ?? getSubject(cluster)
  const isOneNode = node !== null || cluster.nodes.size === 1
  const request = {
    title: `Start ${subject}`,
    confirmLabel: isOneNode ? 'Start node' : 'Start cluster',
    tool: 'start_cluster',
    args: { node: node ?? undefined, cluster: cluster.key },
  }
  return (
    <ActionButton cluster={cluster.key} request={request}>
      Start {isOneNode ? subject : 'cluster'}
    </ActionButton>
  )
}

function Outcome({ sequence }: { readonly sequence: PowerSequence }) {
  const problems = [...new Set([...sequence.startProblems, ...sequence.shutdownProblems])]
  return (
    <>
      {sequence.message && !sequence.isRunning && <p>{sequence.message}</p>}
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
