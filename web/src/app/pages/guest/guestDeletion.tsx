import { Link } from '@tanstack/react-router'
import { type ReactNode, useEffect } from 'react'
import { Notice } from '../../../components/status/Notice.tsx'
import { openActionDialog } from '../../../features/actions/dialogStore.ts'
import { formatGuest } from '../../../features/actions/resourceActions.ts'
import { useHasRole } from '../../../features/auth/store.ts'
import { useDeletedGuests } from '../../../features/backups/deleted/useDeletedGuests.ts'
import { formatBackupTime } from '../../../features/backups/formatBackupTime.ts'
import { navigate } from '../../../lib/routing/navigation.ts'
import { deletedGuestsPath, guestPath } from '../../../lib/routing/paths.ts'

interface Props {
  readonly cluster: string
  readonly vmid: number
}

/** The target of the assistant's link: opens the dialog over the guest's summary. */
export function OpenDeleteDialog({ cluster, vmid }: Props) {
  const isOperator = useHasRole('operator')
  useEffect(() => {
    if (isOperator) {
      navigate(guestPath(cluster, vmid), true)
      openActionDialog({ kind: 'delete', cluster, vmid })
    }
  }, [isOperator, cluster, vmid])
  return !isOperator && <Notice title="Deleting a guest requires the operator role" tone="warn" banner />
}

/** Says that a user deleted the guest with this ID, or else shows `children`. */
export function DeletedGuestNotice({ cluster, vmid, children }: Props & { readonly children: ReactNode }) {
  const deleted = useDeletedGuests(cluster).data?.items.find((guest) => guest.vmid === vmid)
  if (!deleted) {
    return children
  }
  const path = deletedGuestsPath(cluster)
  return (
    <Notice title={`${formatGuest(deleted)} was deleted`} banner>
      <p>
        {deleted.deletedBy} deleted it on {formatBackupTime(deleted.deletedAt)}
        {deleted.volume === null ? ', without a final backup.' : '.'}
      </p>
      <Link className="btn" to={path} href={path}>
        Open Recently deleted
      </Link>
    </Notice>
  )
}
