import { useQuery } from '@tanstack/react-query'
import type { TaskView } from '../../contract/hubs.gen.ts'
import { useRefetchOnTasks } from '../clusters/useRefetchOnTasks.ts'
import { GUEST_IDENTITY_EVENTS } from '../events/guestEvents.ts'
import { useOnEvent } from '../events/useOnEvent.ts'
import { getBackupCoverage } from './api.ts'

const REFETCH_INTERVAL_MS = 60_000

/** A task that creates or deletes a backup. */
const isBackupTask = ({ type }: TaskView): boolean => type === 'vzdump' || type === 'imgdel'

/** The backup state of every guest, worst first. An empty `cluster` means all clusters. */
export function useBackupCoverage(cluster: string) {
  const queryKey = ['backupCoverage', cluster]
  useRefetchOnTasks(queryKey, cluster, isBackupTask)
  const query = useQuery({
    queryKey,
    queryFn: () => getBackupCoverage(cluster),
    refetchInterval: REFETCH_INTERVAL_MS,
  })
  useOnEvent(cluster, GUEST_IDENTITY_EVENTS, () => void query.refetch())
  return query
}
