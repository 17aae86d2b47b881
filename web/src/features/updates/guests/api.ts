import { useQuery, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../lib/api/request.ts'
import { callReadOnlyTool } from '../../actions/readApi.ts'
import { useOnToolRunFinished } from '../../actions/runs/useOnToolRunFinished.ts'
import type { ToolRun } from '../../actions/store.ts'
import { useClusterStore } from '../../clusters/store.ts'

const HISTORY_INTERVAL_MS = 3000
const PENDING_INTERVAL_MS = 15_000

export const useGuestUpdates = (cluster: string) =>
  useQuery({
    queryKey: ['guestUpdates', cluster],
    queryFn: () => api.get('/api/guest-updates', { query: { cluster } }),
    refetchInterval: HISTORY_INTERVAL_MS,
  })

/** The results of recent checks. Reading them runs no command in a guest. */
export const usePendingGuestUpdates = (key: string) =>
  useQuery({
    queryKey: ['pendingGuestUpdates', key],
    queryFn: () => api.get('/api/clusters/{key}/pending-guest-updates', { path: { key } }),
    refetchInterval: PENDING_INTERVAL_MS,
  })

const changesContainers = ({ tool, args }: ToolRun, cluster: string, node: string) =>
  args.cluster === cluster &&
  (tool === 'safe_update_guest' ||
    (tool === 'upgrade_container' &&
      useClusterStore.getState().clusters[cluster]?.guests.get(Number(args.guest))?.node === node))

/** Has the server check a node's running containers. That runs a command in each, so only an update repeats it. */
export function useContainerCheck(cluster: string, node: string, enabled: boolean) {
  const client = useQueryClient()
  const query = useQuery({
    queryKey: ['containerUpdates', cluster, node],
    queryFn: async () => {
      await callReadOnlyTool('get_container_updates', { cluster, node })
      await client.invalidateQueries({ queryKey: ['pendingGuestUpdates', cluster] })
      return true
    },
    enabled,
    refetchOnWindowFocus: false,
    meta: { keepAfterAction: true },
  })
  useOnToolRunFinished(
    () => void query.refetch(),
    (run) => enabled && changesContainers(run, cluster, node),
  )
  return query
}
