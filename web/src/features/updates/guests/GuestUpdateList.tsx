import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { Badge } from '../../../components/status/Badge.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { GuestView } from '../../../contract/hubs.gen.ts'
import type { GuestUpdate, PendingGuestUpdates } from '../../../contract/rest.gen.ts'
import { describeError } from '../../../lib/api/errors.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import { guestPath, scopedPath } from '../../../lib/routing/paths.ts'
import { ActionButtons } from '../../actions/buttons/ActionButtons.tsx'
import { getGuestUpdateActions } from '../../actions/maintenanceActions.ts'
import { formatGuest } from '../../actions/resourceActions.ts'
import { useNeedsSshSetup } from '../../actions/ssh/availability.ts'
import { useHasRole, useIsScopedUser } from '../../auth/store.ts'
import { compareByName } from '../../clusters/resources/resourceStatus.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { SshSettingsLink } from '../../ssh/SshSettingsLink.tsx'
import { UpdateCount } from '../UpdateCount.tsx'
import { useContainerCheck, useGuestUpdates, usePendingGuestUpdates } from './api.ts'
import { GuestUpdateDialog } from './GuestUpdateDialog.tsx'
import { GuestUpdateBadge } from './GuestUpdateHistory.tsx'

interface Props {
  readonly cluster: string
  readonly node: string
}

/** The pending updates of a node's containers and VMs. */
export function GuestUpdateList({ cluster, node }: Props) {
  const guests = useClusterStore(
    useShallow(({ clusters }) =>
      [...(clusters[cluster]?.guests.values() ?? [])]
        .filter((guest) => guest.node === node && !guest.template && !guest.missing)
        .sort(compareByName),
    ),
  )
  const isOperator = useHasRole('operator')
  const isScoped = useIsScopedUser()
  const hasSsh = useNeedsSshSetup(cluster, node) === false
  const hasContainers = guests.some(({ type, status }) => type === 'container' && status === 'running')
  const containerCheck = useContainerCheck(cluster, node, hasContainers && isOperator && !isScoped && hasSsh)
  const pending = usePendingGuestUpdates(cluster)
  const history = useGuestUpdates(cluster).data?.items
  if (guests.length === 0) {
    return null
  }
  return (
    <div className="updates-guests">
      <h3>Guests</h3>
      {containerCheck.error && (
        <p className="dim">
          The containers' updates are unknown. {describeError(containerCheck.error).message}{' '}
          <SshSettingsLink error={containerCheck.error} />
        </p>
      )}
      <QueryBoundary subject={`guest updates on ${node}`} query={pending} lines={2}>
        {({ items }) => (
          <ul aria-label={`Guests on ${node}`}>
            {guests.map((guest) => (
              <GuestRow
                key={guest.vmid}
                cluster={cluster}
                guest={guest}
                check={items.find(({ vmid }) => vmid === guest.vmid)}
                isChecking={guest.type === 'container' && containerCheck.isFetching}
                lastUpdate={history?.find(({ vmid, name }) => vmid === guest.vmid && name === guest.name)}
              />
            ))}
          </ul>
        )}
      </QueryBoundary>
    </div>
  )
}

interface RowProps {
  readonly cluster: string
  readonly guest: GuestView
  readonly check: PendingGuestUpdates | undefined
  readonly isChecking: boolean
  readonly lastUpdate: GuestUpdate | undefined
}

function GuestRow(props: RowProps) {
  const { cluster, guest, check, lastUpdate } = props
  const isOperator = useHasRole('operator')
  const [isDialogOpen, setDialogOpen] = useState(false)
  const hasUpdates = (check?.total ?? 0) > 0
  // The plain upgrade of a container runs apt.
  const needsDialog = guest.type === 'vm' || Boolean(check?.packageManager)
  return (
    <li className="updates-row">
      <Link to={guestPath(cluster, guest.vmid)}>
        {guest.name} <span className="dim">({guest.vmid})</span>
      </Link>
      <div className="inline grow">
        <PendingState {...props} />
        {lastUpdate && (
          <Link className="dim" to={`${scopedPath(cluster, 'updates')}/history`}>
            Last update: <GuestUpdateBadge update={lastUpdate} />
          </Link>
        )}
      </div>
      {guest.status === 'running' && (
        <div className="inline">
          <ActionButtons
            label={`Update actions for ${formatGuest(guest)}`}
            actions={getGuestUpdateActions(cluster, guest, hasUpdates && !needsDialog)}
          />
          {isOperator && hasUpdates && needsDialog && (
            <button type="button" className="btn" onClick={() => setDialogOpen(true)}>
              Upgrade…
            </button>
          )}
        </div>
      )}
      {isDialogOpen && (
        <GuestUpdateDialog
          cluster={cluster}
          name={guest.name}
          guest={guest}
          onClose={() => setDialogOpen(false)}
        />
      )}
    </li>
  )
}

function PendingState({ guest, check, isChecking }: RowProps) {
  if (check && check.total !== null) {
    return (
      <span title={`Checked ${formatTimestamp(check.checkedAt)}`}>
        <UpdateCount total={check.total} security={check.security ?? 0} />
      </span>
    )
  }
  const isRunning = guest.status === 'running'
  if (isRunning && isChecking) {
    return <span className="dim">Checking…</span>
  }
  return (
    <span>
      <Badge>Unknown</Badge>{' '}
      <span className="dim">{check?.error ?? (isRunning ? 'Not checked' : 'Not running')}</span>
    </span>
  )
}
