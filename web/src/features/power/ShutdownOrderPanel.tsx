import { useState } from 'react'
import { DescriptionList } from '../../components/layout/DescriptionList.tsx'
import { Details } from '../../components/layout/Details.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { Notice } from '../../components/status/Notice.tsx'
import { type Stage, Stages } from '../../components/status/Stages.tsx'
import type { PowerReadiness } from '../../contract/rest.gen.ts'
import { formatCount } from '../../lib/format.ts'
import { useHasRole } from '../auth/store.ts'
import { GuestChips } from './GuestChips.tsx'
import { ShutdownDialog } from './ShutdownDialog.tsx'
import { ShutdownOrderDialog } from './ShutdownOrderDialog.tsx'
import { describeStage, groupByStage } from './stages.ts'

/** For all stages together. */
const MAX_CHIPS = 12
const MIN_CHIPS_PER_STAGE = 4

const formatMinutes = (seconds: number) => formatCount(Math.ceil(seconds / 60), 'minute')

interface Props {
  readonly cluster: string
  readonly name: string
  readonly readiness: PowerReadiness
}

export function ShutdownOrderPanel({ cluster, name, readiness }: Props) {
  const isAdmin = useHasRole('admin')
  const [dialog, setDialog] = useState<'order' | 'shutdown' | null>(null)
  const close = () => setDialog(null)
  // Stages without running guests are listed too, so that the numbers match those of the dialog.
  const stages = groupByStage(readiness.guests).map((guests) =>
    guests.filter(({ wasRunning, stopsWithNode }) => wasRunning && !stopsWithNode),
  )
  const last = readiness.guests.filter(({ wasRunning, stopsWithNode }) => wasRunning && stopsWithNode)
  const nodes = readiness.nodes.map((node) => node.name)
  const maxChips = Math.max(MIN_CHIPS_PER_STAGE, Math.floor(MAX_CHIPS / Math.max(1, stages.length)))
  const timeline: readonly Stage[] = [
    ...stages.map((guests) => ({
      title: describeStage(guests),
      state: 'planned' as const,
      note: <GuestChips guests={guests} max={maxChips} />,
    })),
    {
      title: `Power off ${nodes.length === 1 ? nodes[0] : formatCount(nodes.length, 'node')}`,
      state: 'planned',
      note: last.length > 0 && <GuestChips guests={last} max={maxChips} />,
    },
  ]
  const actions = (
    <>
      {isAdmin && (
        // Saving an incomplete order would keep the unread guests in the first stage.
        <button
          type="button"
          className="btn"
          disabled={readiness.isPending}
          onClick={() => setDialog('order')}
        >
          Edit order…
        </button>
      )}
      <button type="button" className="btn" onClick={() => setDialog('shutdown')}>
        Shut down…
      </button>
    </>
  )

  return (
    <Panel title="Shutdown order" actions={actions}>
      <div className="stack">
        {readiness.warnings.map((warning) => (
          <Notice key={warning} banner tone="warn" title={warning} />
        ))}
        <p className="dim">
          Takes about {formatMinutes(readiness.expectedSeconds)}. The start uses the reverse order.
        </p>
        <Stages label="Stages" stages={timeline} />
        <Details>
          <DescriptionList
            rows={[
              ['Order', readiness.settings.stages ? 'Your own' : 'Suggested'],
              ['Longest duration', `${formatMinutes(readiness.maxSeconds)}, if guests do not shut down`],
              ...stages.map(
                (guests, index) =>
                  [`Stage ${index + 1}`, <GuestChips key="guests" guests={guests} />] as const,
              ),
              ['Power off', nodes.join(', ')],
              ...(last.length > 0
                ? [['Stopped by their node', <GuestChips key="guests" guests={last} />] as const]
                : []),
            ]}
          />
        </Details>
      </div>
      {dialog === 'order' && <ShutdownOrderDialog cluster={cluster} readiness={readiness} onClose={close} />}
      {dialog === 'shutdown' && (
        <ShutdownDialog cluster={cluster} name={name} readiness={readiness} onClose={close} />
      )}
    </Panel>
  )
}
