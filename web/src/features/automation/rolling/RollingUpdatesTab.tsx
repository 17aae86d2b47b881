import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { EmptyState } from '../../../components/EmptyState.tsx'
import { Panel } from '../../../components/Panel.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import type { RollingUpdate } from '../../../contract/rest.gen.ts'
import type { PageProps } from '../../../lib/pageProps.ts'
import { ActionButton } from '../../actions/ActionButton.tsx'
import { useOnToolRunFinished } from '../../actions/useOnToolRunFinished.ts'
import { useHasRole } from '../../auth/store.ts'
import { useScopedClusters } from '../../clusters/useScopedClusters.ts'
import { getRollingUpdates } from './api.ts'
import { ResumeUpdateDialog } from './ResumeUpdateDialog.tsx'
import { RollingUpdateDetails, RollingUpdateHeading } from './RollingUpdateDetails.tsx'
import { RollingUpdateDialog } from './RollingUpdateDialog.tsx'

const REFRESH_INTERVAL_MS = 3000

export default function RollingUpdatesTab({ cluster }: PageProps) {
  const clusters = useScopedClusters(cluster)
  const updates = useQuery({
    queryKey: ['rollingUpdates', cluster],
    queryFn: () => getRollingUpdates(cluster),
    refetchInterval: REFRESH_INTERVAL_MS,
  })
  useOnToolRunFinished(() => void updates.refetch())
  return (
    <QueryBoundary query={updates} subject="rolling updates">
      {({ items }) =>
        clusters.map(({ key, header }) => (
          <ClusterUpdates
            key={key}
            cluster={key}
            name={header.name}
            updates={items.filter((update) => update.cluster === key)}
          />
        ))
      }
    </QueryBoundary>
  )
}

interface ClusterUpdatesProps {
  readonly cluster: string
  readonly name: string
  /** Newest first. */
  readonly updates: readonly RollingUpdate[]
}

function ClusterUpdates({ cluster, name, updates: [latest, ...earlier] }: ClusterUpdatesProps) {
  const isOperator = useHasRole('operator')
  const [isDialogOpen, setDialogOpen] = useState(false)
  const [isResumeOpen, setResumeOpen] = useState(false)
  const state = latest?.state ?? 'completed'
  const isActive = state === 'running' || state === 'pausing'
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
      {isOperator && !isActive && state !== 'completed' && (
        <button type="button" className="btn btn-small" onClick={() => setResumeOpen(true)}>
          Resume update…
        </button>
      )}
      {isOperator && !isActive && (
        <button type="button" className="btn btn-small" onClick={() => setDialogOpen(true)}>
          Start rolling update…
        </button>
      )}
    </>
  )
  return (
    <Panel title={name} actions={actions}>
      {latest ? (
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
      ) : (
        <EmptyState title="No rolling updates" />
      )}
      {isDialogOpen && (
        <RollingUpdateDialog cluster={cluster} name={name} onClose={() => setDialogOpen(false)} />
      )}
      {isResumeOpen && latest && (
        <ResumeUpdateDialog update={latest} name={name} onClose={() => setResumeOpen(false)} />
      )}
    </Panel>
  )
}
