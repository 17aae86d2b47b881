import { useState } from 'react'
import { useHasRole, useHasWholeClusters, useIsScopedUser } from '../auth/store.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { AvailabilityNotices } from '../clusters/resources/AvailabilityNotices.tsx'
import { useScopedClusters } from '../clusters/useScopedClusters.ts'
import { CheckAllButton, CheckProgress } from './CheckAll.tsx'
import { GuestUpdateDialog } from './guests/GuestUpdateDialog.tsx'
import { RegularCheckSwitch } from './guests/RegularCheckSwitch.tsx'
import { CurrentRollingUpdate, StartRollingUpdateButton } from './rolling/RollingUpdatePanels.tsx'
import { SshNotice } from './SshNotice.tsx'
import { UpdateFigures } from './UpdateFigures.tsx'
import { UpdatesTable } from './UpdatesTable.tsx'
import { useUpdateRows } from './useUpdateRows.ts'

export function PendingTab({ cluster }: { readonly cluster: string }) {
  const clusters = useScopedClusters(cluster)
  const { rows, containerError } = useUpdateRows(clusters)
  const isOperator = useHasRole('operator')
  const isAdmin = useHasRole('admin')
  const canCheckAll = useHasWholeClusters() && isAdmin
  const hasRollingUpdates = !useIsScopedUser()
  const [first] = clusters
  const toolbarEnd = (
    <>
      {isOperator && first && clusters.length === 1 && <UpdateButtons cluster={first} />}
      {canCheckAll && <CheckAllButton clusters={clusters} />}
    </>
  )
  return (
    <>
      <AvailabilityNotices clusters={clusters} subject="nodes" />
      <SshNotice cluster={cluster} />
      {hasRollingUpdates &&
        clusters.map(({ key, header }) => (
          <CurrentRollingUpdate key={key} cluster={key} name={header.name} />
        ))}
      {rows.length > 0 && <UpdateFigures rows={rows} />}
      <CheckProgress />
      {isOperator &&
        clusters.length > 1 &&
        clusters.map((state) => (
          <fieldset
            key={state.key}
            className="action-group"
            aria-label={`Update actions for ${state.header.name}`}
          >
            <b aria-hidden="true">{state.header.name}</b>
            <UpdateButtons cluster={state} />
            {canCheckAll && <RegularCheckSwitch cluster={state.key} />}
          </fieldset>
        ))}
      <UpdatesTable
        label="Pending updates"
        rows={rows}
        containerError={containerError}
        toolbarEnd={toolbarEnd}
      />
      {canCheckAll && first && clusters.length === 1 && (
        <div className="inline">
          <RegularCheckSwitch cluster={first.key} />
        </div>
      )}
    </>
  )
}

function UpdateButtons({ cluster: { key, header, nodes } }: { readonly cluster: Cluster }) {
  const hasRollingUpdates = !useIsScopedUser()
  const [isDialogOpen, setDialogOpen] = useState(false)
  return (
    <>
      <button type="button" className="btn" onClick={() => setDialogOpen(true)}>
        Update guests…
      </button>
      {hasRollingUpdates && nodes.size > 1 && <StartRollingUpdateButton cluster={key} name={header.name} />}
      {isDialogOpen && (
        <GuestUpdateDialog cluster={key} name={header.name} onClose={() => setDialogOpen(false)} />
      )}
    </>
  )
}
