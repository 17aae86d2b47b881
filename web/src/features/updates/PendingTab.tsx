import { useState } from 'react'
import { useHasRole, useHasWholeClusters, useIsScopedUser } from '../auth/store.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { AvailabilityNotices } from '../clusters/resources/AvailabilityNotices.tsx'
import { compareByName, getResourceStatus } from '../clusters/resources/resourceStatus.ts'
import { useScopedClusters } from '../clusters/useScopedClusters.ts'
import { DeferredUpdatesPanel } from './DeferredUpdatesPanel.tsx'
import { GuestCheckControls } from './guests/GuestCheckControls.tsx'
import { GuestUpdateDialog } from './guests/GuestUpdateDialog.tsx'
import { NodeUpdatesPanel } from './NodeUpdatesPanel.tsx'
import { CurrentRollingUpdate, StartRollingUpdateButton } from './rolling/RollingUpdatePanels.tsx'
import { SshNotice } from './SshNotice.tsx'

/** About one window of panels. */
const EAGER_PANELS = 6

export function PendingTab({ cluster }: { readonly cluster: string }) {
  const clusters = useScopedClusters(cluster)
  return (
    <>
      <AvailabilityNotices clusters={clusters} subject="nodes" />
      <SshNotice cluster={cluster} />
      {clusters.map((state, index) => (
        <ClusterUpdates
          key={state.key}
          cluster={state}
          showName={clusters.length > 1}
          eagerPanels={
            EAGER_PANELS - clusters.slice(0, index).reduce((sum, { nodes }) => sum + nodes.size, 0)
          }
        />
      ))}
    </>
  )
}

interface ClusterUpdatesProps {
  readonly cluster: Cluster
  readonly showName: boolean
  readonly eagerPanels: number
}

function ClusterUpdates({
  cluster: { key, header, nodes, guests },
  showName,
  eagerPanels,
}: ClusterUpdatesProps) {
  const isOperator = useHasRole('operator')
  const isAdmin = useHasRole('admin')
  const hasRollingUpdates = !useIsScopedUser()
  const hasWholeClusters = useHasWholeClusters()
  // A user who cannot update nodes sees only those that have their guests.
  const guestNodes = new Set([...guests.values()].map(({ node }) => node))
  const shownNodes = [...nodes.values()].filter(({ name }) => hasWholeClusters || guestNodes.has(name))
  const [isDialogOpen, setDialogOpen] = useState(false)
  return (
    <>
      {isOperator && (
        <fieldset className="action-group" aria-label={`Update actions for ${header.name}`}>
          {showName && <b aria-hidden="true">{header.name}</b>}
          <button type="button" className="btn" onClick={() => setDialogOpen(true)}>
            Update guests…
          </button>
          {hasRollingUpdates && nodes.size > 1 && (
            <StartRollingUpdateButton cluster={key} name={header.name} />
          )}
          {isAdmin && hasWholeClusters && <GuestCheckControls cluster={key} />}
        </fieldset>
      )}
      {hasRollingUpdates && <CurrentRollingUpdate cluster={key} name={header.name} />}
      {shownNodes.sort(compareByName).map((node, index) => {
        const title = showName ? `${node.name} (${header.name})` : node.name
        const eager = index < eagerPanels || getResourceStatus(node) !== 'online'
        return (
          <DeferredUpdatesPanel key={node.name} title={title} eager={eager}>
            <NodeUpdatesPanel cluster={key} node={node} title={title} />
          </DeferredUpdatesPanel>
        )
      })}
      {isDialogOpen && (
        <GuestUpdateDialog cluster={key} name={header.name} onClose={() => setDialogOpen(false)} />
      )}
    </>
  )
}
