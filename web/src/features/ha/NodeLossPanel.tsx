import { useMemo, useState } from 'react'
import { Select } from '../../components/forms/Select.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { Notice } from '../../components/status/Notice.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import { capitalize, formatCount } from '../../lib/format.ts'
import { type NodeLossPrediction, type Recovery, useNodeLoss } from './api.ts'
import { OutcomeBadge } from './badges.tsx'
import { GuestLink } from './GuestLink.tsx'
import { RecoveryFixButton } from './RecoveryFixButton.tsx'

const getColumns = (cluster: string): readonly Column<Recovery>[] => [
  {
    id: 'guest',
    header: 'Guest',
    rowHeader: true,
    wrap: true,
    value: (row) => row.name,
    cell: (row) => <GuestLink cluster={cluster} guest={row} />,
  },
  {
    id: 'outcome',
    header: 'Outcome',
    wrap: true,
    value: (row) => row.outcome,
    cell: (row) => (
      <div className="inline">
        <span className="grow">
          <OutcomeBadge outcome={row.outcome} /> {capitalize(row.reason ?? '')}
        </span>
        <RecoveryFixButton cluster={cluster} recovery={row} />
      </div>
    ),
  },
  { id: 'target', header: 'Moves to', width: 120, hideBelow: 'sm', value: (row) => row.target },
]

function Prediction({
  cluster,
  prediction,
}: {
  readonly cluster: string
  readonly prediction: NodeLossPrediction
}) {
  const columns = useMemo(() => getColumns(cluster), [cluster])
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
  const query = useNodeLoss(cluster, node)
  if (nodes.length < 2) {
    return null
  }
  return (
    <Panel title="Node failure">
      <div className="stack">
        <Select
          label="If this node fails"
          placeholder="Select a node"
          value={node}
          options={nodes.map((name) => ({ value: name, label: name }))}
          onChange={setNode}
        />
        {node !== '' && (
          <QueryBoundary query={query} subject="the prediction">
            {(prediction) => <Prediction cluster={cluster} prediction={prediction} />}
          </QueryBoundary>
        )}
      </div>
    </Panel>
  )
}
