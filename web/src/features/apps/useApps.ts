import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useOnEvent } from '../events/useOnEvent.ts'
import { APPS_KEY, getApps, refreshApps } from './api.ts'

const POLL_MS = 20_000
const PENDING_POLL_MS = 5_000

/** The apps of a cluster or guest. Events report changed states; polling finds new and removed apps and image updates. */
export function useApps(cluster: string, vmid: number | null) {
  const query = useQuery({
    queryKey: [APPS_KEY, cluster, vmid],
    queryFn: () => getApps(cluster, vmid),
    staleTime: 0,
    refetchInterval: ({ state }) => (state.data?.pending ? PENDING_POLL_MS : POLL_MS),
  })
  useOnEvent(cluster, ['app.', 'guest.'], () => void query.refetch())
  return query
}

export interface AppGuest {
  readonly cluster: string
  readonly vmid: number
  readonly guestName: string
}

/** Reads a guest's apps now. */
export function useRefreshApps() {
  const client = useQueryClient()
  return useMutation({
    mutationFn: ({ cluster, vmid }: AppGuest) => refreshApps(cluster, vmid),
    onSettled: () => client.invalidateQueries({ queryKey: [APPS_KEY] }),
  })
}
