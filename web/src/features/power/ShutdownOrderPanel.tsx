import { useState } from 'react'
import { DescriptionList } from '../../components/layout/DescriptionList.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { Notice } from '../../components/status/Notice.tsx'
import type { PowerReadiness, SequenceGuest } from '../../contract/rest.gen.ts'
import { formatCount } from '../../lib/format.ts'
import { formatGuest } from '../actions/resourceActions.ts'
import { useHasRole } from '../auth/store.ts'
import { ShutdownOrderDialog } from './ShutdownOrderDialog.tsx'
import { groupByStage } from './stages.ts'

const formatMinutes = (seconds: number) => formatCount(Math.ceil(seconds / 60), 'minute')

function describeGuest(guest: SequenceGuest): string {
  const roles = [
    ...guest.servedStorages.map((storage) => `storage ${storage}`),
    ...(guest.servesDns ? ['DNS'] : []),
    ...(guest.runsJarvis ? ['Jarvis'] : []),
  ]
  return roles.length === 0 ? formatGuest(guest) : `${formatGuest(guest)} for ${roles.join(' and ')}`
}

const describeGuests = (guests: readonly SequenceGuest[]) => guests.map(describeGuest).join(', ')

function describeStage(guests: readonly SequenceGuest[]): string {
  const stopping = guests.filter(({ wasRunning, stopsWithNode }) => wasRunning && !stopsWithNode)
  return stopping.length === 0 ? 'Nothing to shut down' : describeGuests(stopping)
}

interface Props {
  readonly cluster: string
  readonly readiness: PowerReadiness
}

export function ShutdownOrderPanel({ cluster, readiness }: Props) {
  const isAdmin = useHasRole('admin')
  const [isEditing, setEditing] = useState(false)
  // Stages without running guests are listed too, so that the numbers match those of the dialog.
  const stages = groupByStage(readiness.guests)
  const last = readiness.guests.filter(({ wasRunning, stopsWithNode }) => wasRunning && stopsWithNode)

  return (
    <Panel
      title="Shutdown order"
      actions={
        isAdmin && (
          <button type="button" className="btn" onClick={() => setEditing(true)}>
            Edit order…
          </button>
        )
      }
    >
      <div className="stack">
        {readiness.warnings.map((warning) => (
          <Notice key={warning} banner tone="warn" title={warning} />
        ))}
        <p>
          {readiness.settings.stages ? 'Your own order.' : 'The suggested order.'} A shutdown takes about{' '}
          {formatMinutes(readiness.expectedSeconds)}, or up to {formatMinutes(readiness.maxSeconds)} if guests
          do not shut down. The start uses the reverse order.
        </p>
        <DescriptionList
          rows={[
            ...stages.map((stage, index) => [`Stage ${index + 1}`, describeStage(stage)] as const),
            ['Nodes', readiness.nodes.map(({ name }) => name).join(', ')],
            ...(last.length > 0 ? [['Stopped by their node', describeGuests(last)] as const] : []),
          ]}
        />
      </div>
      {isEditing && (
        <ShutdownOrderDialog cluster={cluster} readiness={readiness} onClose={() => setEditing(false)} />
      )}
    </Panel>
  )
}
