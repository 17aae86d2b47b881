import { Link } from '@tanstack/react-router'
import { guestPath } from '../../lib/routing/paths.ts'
import { ActionButton } from '../actions/buttons/ActionButton.tsx'
import { useHasRole } from '../auth/store.ts'
import type { Recovery } from './api.ts'
import { getRunReplicationRequest } from './requests.ts'

interface Props {
  readonly cluster: string
  readonly recovery: Recovery
}

/** The next step that helps a guest to restart after its node fails. */
export function RecoveryFixButton({ cluster, recovery }: Props) {
  const isOperator = useHasRole('operator')
  const { vmid, fix } = recovery
  const target = recovery.target ?? ''
  switch (isOperator && fix) {
    case 'addToHa':
      return (
        <ActionButton cluster={cluster} dialog={{ kind: 'addToHa', cluster, vmid }}>
          Add to HA…
        </ActionButton>
      )
    case 'createReplicationJob':
      return (
        <ActionButton cluster={cluster} dialog={{ kind: 'replicate', cluster, vmid, targetNode: target }}>
          Replicate…
        </ActionButton>
      )
    case 'runReplication':
      return (
        <ActionButton cluster={cluster} request={getRunReplicationRequest(cluster, recovery, target)}>
          Replicate now
        </ActionButton>
      )
    case 'moveDisk':
      return (
        <Link className="btn" to={`${guestPath(cluster, vmid)}/config`}>
          Move disk
        </Link>
      )
    default:
      return null
  }
}
