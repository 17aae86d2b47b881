import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Badge } from '../../components/Badge.tsx'
import { type Column, DataTable } from '../../components/DataTable.tsx'
import { Notice } from '../../components/Notice.tsx'
import { Panel } from '../../components/Panel.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import { Select } from '../../components/Select.tsx'
import { capitalize, formatCount } from '../../lib/format.ts'
import { type GuestRecovery, type NodeLossPrediction, nodeLossQuery } from './api.ts'

const OUTCOMES = {
  down: { text: 'Stays down', tone: 'bad' },
  unknown: { text: 'May not start', tone: 'warn' },
  restarts: { text: 'Restarts', tone: 'ok' },
  stopped: { text: 'Already stopped', tone: 'neutral' },
} as const

const columns: readonly Column<GuestRecovery>[] = [
  { id: 'guest', header: 'Guest', rowHeader: true, value: (row) => `${row.name} (${row.vmid})` },
  {
    id: 'outcome',
    header: 'Outcome',
    width: 140,
    value: (row) => row.outcome,
    cell: ({ outcome }) => <Badge tone={OUTCOMES[outcome].tone}>{OUTCOMES[outcome].text}</Badge>,
  },
  { id: 'target', header: 'Moves to', width: 120, value: (row) => row.target },
  { id: 'reason', header: 'Details', width: 420, wrap: true, cell: (row) => capitalize(row.reason ?? '') },
]

function Prediction({ prediction }: { readonly prediction: NodeLossPrediction }) {
  const { quorate, remainingVotes, requiredVotes, resetNodes, guests, warnings } = prediction
  return (
    <div className="stack">
      <Notice
        banner
        title={`The cluster ${quorate ? 'keeps' : 'loses'} quorum`}
        tone={quorate ? 'calm' : 'bad'}
      >
        <p>
          {formatCount(remainingVotes, 'vote')} left, {requiredVotes} required.
          {resetNodes.length > 0 &&
            ` The HA watchdog resets ${resetNodes.join(', ')}, which stops their guests too.`}
        </p>
      </Notice>
      {warnings.map((warning) => (
        <p key={warning} className="text-warn">
          {warning}
        </p>
      ))}
      <DataTable
        label="Affected guests"
        rows={guests}
        columns={columns}
        getRowId={(row) => String(row.vmid)}
        empty="No guests on this node"
      />
    </div>
  )
}

export function NodeLossPanel({
  cluster,
  nodes,
}: {
  readonly cluster: string
  readonly nodes: readonly string[]
}) {
  const [node, setNode] = useState('')
  const query = useQuery({ ...nodeLossQuery(cluster, node), enabled: node !== '' })
  return (
    <Panel title="Node failure">
      <div className="stack">
        <Select
          label="Predict the failure of"
          placeholder="Select a node"
          value={node}
          options={nodes.map((name) => ({ value: name, label: name }))}
          onChange={setNode}
        />
        {node !== '' && (
          <QueryBoundary query={query} subject="the prediction">
            {(prediction) => <Prediction prediction={prediction} />}
          </QueryBoundary>
        )}
      </div>
    </Panel>
  )
}
