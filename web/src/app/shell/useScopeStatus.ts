import { useClusterListStore } from '../../features/clusters/clusterListStore.ts'
import { getLiveStatus, type LiveStatus, useLiveStatus } from '../../features/clusters/liveStatus.ts'
import { useClusterStore } from '../../features/clusters/store.ts'
import { useClockStore } from '../../lib/clockStore.ts'

const WORST_FIRST: readonly LiveStatus[] = [
  'reconnecting',
  'unreachable',
  'stale',
  'connecting',
  'waiting',
  'live',
  'paused',
]

/** The connection state of the selected cluster, or the worst state for "All clusters". */
export function useScopeStatus(scope: string): LiveStatus {
  const currentStatus = useLiveStatus()
  const clusters = useClusterListStore(({ list }) => list)
  // `getLiveStatus` does not subscribe. This renders again as soon as any cluster's reachability changes.
  useClusterStore((state) =>
    Object.values(state.clusters)
      .map(({ header }) => header.unreachableSince)
      .join(),
  )
  return useClockStore(({ now }) => {
    if (scope !== '' || !clusters) {
      return currentStatus
    }
    const statuses = clusters.map(({ key }) => getLiveStatus(key, now))
    return WORST_FIRST.find((status) => statuses.includes(status)) ?? currentStatus
  })
}
