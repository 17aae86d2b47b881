import { ApiError } from '../../../lib/api/http.ts'
import { useRefetchOnTasks } from '../../clusters/useRefetchOnTasks.ts'
import { useSnapshots } from '../dialogs/queries.ts'
import { useOnToolRunFinished } from './useOnToolRunFinished.ts'

/** A later change, a migration, the expiry or a user in Proxmox can delete a snapshot, or its guest. */
export function useIsSnapshotGone(
  cluster: string,
  vmid: number | undefined,
  snapshot: string | null,
): boolean {
  const { data, error, refetch } = useSnapshots(cluster, vmid)
  useOnToolRunFinished(() => vmid !== undefined && void refetch())
  useRefetchOnTasks(
    ['dialog', cluster, 'snapshots', vmid],
    cluster,
    ({ type, target }) => target === String(vmid) && /delsnapshot|destroy|restore|migrate/.test(type),
  )
  const isGuestGone = error instanceof ApiError && error.status === 404
  return isGuestGone || (data?.every(({ name }) => name !== snapshot) ?? false)
}
