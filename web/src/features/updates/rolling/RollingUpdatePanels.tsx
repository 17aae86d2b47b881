import { useState } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import type { RollingUpdate } from '../../../contract/rest.gen.ts'
import { ActionButton } from '../../actions/buttons/ActionButton.tsx'
import { useHasRole } from '../../auth/store.ts'
import { useRollingUpdates } from './api.ts'
import { ResumeUpdateDialog } from './ResumeUpdateDialog.tsx'
import { RollingUpdateDetails, RollingUpdateHeading } from './RollingUpdateDetails.tsx'
import { RollingUpdateDialog } from './RollingUpdateDialog.tsx'

interface ClusterProps {
  readonly cluster: string
  readonly name: string
}

const isActive = (update: RollingUpdate | undefined) =>
  update?.state === 'running' || update?.state === 'pausing'

export function StartRollingUpdateButton({ cluster, name }: ClusterProps) {
  const latest = useRollingUpdates(cluster).data?.items[0]
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      {!isActive(latest) && (
        <button type="button" className="btn" onClick={() => setOpen(true)}>
          Start rolling update…
        </button>
      )}
      {isOpen && <RollingUpdateDialog cluster={cluster} name={name} onClose={() => setOpen(false)} />}
    </>
  )
}

/** The latest rolling update, until it has completed. */
export function CurrentRollingUpdate({ cluster, name }: ClusterProps) {
  const latest = useRollingUpdates(cluster).data?.items[0]
  if (!latest || latest.state === 'completed') {
    return null
  }
  return <RollingUpdateHistory title={`Rolling update of ${name}`} name={name} updates={[latest]} />
}

interface HistoryProps {
  readonly title: string
  readonly name: string
  /** Newest first. */
  readonly updates: readonly RollingUpdate[]
}

export function RollingUpdateHistory({ title, name, updates: [latest, ...earlier] }: HistoryProps) {
  const isOperator = useHasRole('operator')
  const [isResumeOpen, setResumeOpen] = useState(false)
  if (!latest) {
    return null
  }
  const { cluster, state } = latest
  const pause = {
    title: `Pause the rolling update of ${name}`,
    tool: 'pause_rolling_update',
    args: { cluster },
  }
  const actions = (
    <>
      {state === 'running' && (
        <ActionButton cluster={cluster} request={pause}>
          Pause update
        </ActionButton>
      )}
      {isOperator && !isActive(latest) && state !== 'completed' && (
        <button type="button" className="btn btn-small" onClick={() => setResumeOpen(true)}>
          Resume update…
        </button>
      )}
    </>
  )
  return (
    <Panel title={title} actions={actions}>
      <div className="stack">
        <p role="status">
          <RollingUpdateHeading update={latest} />
        </p>
        <RollingUpdateDetails update={latest} />
        {earlier.map((update) => (
          <details key={update.id}>
            <summary>
              <RollingUpdateHeading update={update} />
            </summary>
            <RollingUpdateDetails update={update} />
          </details>
        ))}
      </div>
      {isResumeOpen && (
        <ResumeUpdateDialog update={latest} name={name} onClose={() => setResumeOpen(false)} />
      )}
    </Panel>
  )
}
