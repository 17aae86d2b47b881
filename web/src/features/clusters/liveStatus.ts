import { type ConnectionState, useConnectionStore } from '../../lib/api/connectionStore.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { useClusterListStore } from './clusterListStore.ts'
import type { Cluster } from './clusterState.ts'
import { useClusterKey, useClusterStore, useLastUpdateStore } from './store.ts'

export type LiveStatus =
  | 'connecting'
  | 'idle'
  | 'live'
  | 'waiting'
  | 'paused'
  | 'stale'
  | 'unreachable'
  | 'reconnecting'

const MISSED_CADENCES = 2.5

/** `silenceMs` is the time since the last message. Staleness is measured in the browser, not reported by the server. */
export function computeLiveStatus(
  connection: ConnectionState['status'],
  cluster: Cluster | undefined,
  silenceMs: number,
): LiveStatus {
  if (connection === 'reconnecting') {
    return 'reconnecting'
  }
  if (connection === 'connecting' || !cluster) {
    return 'connecting'
  }
  const { unreachableSince, observedAt, cadenceSeconds } = cluster.header
  if (silenceMs > MISSED_CADENCES * Math.max(cadenceSeconds, 10) * 1_000) {
    return 'stale'
  }
  if (unreachableSince !== null) {
    return 'unreachable'
  }
  return observedAt === null ? 'waiting' : 'live'
}

export function useLiveStatus(key?: string): LiveStatus {
  const current = useClusterKey()
  const connection = useConnectionStore((state) => state.status)
  const cluster = useClusterStore((state) => state.clusters[key ?? current ?? ''])
  const receivedAt = useLastUpdateStore((state) => state.receivedAt[key ?? current ?? ''] ?? 0)
  const listedStatus = useClusterListStore(({ list }) => {
    if (list === null) {
      return null
    }
    const clusterKey = key ?? current
    const entry = list.find((candidate) => candidate.key === clusterKey)
    // No data will ever arrive for a cluster that is not monitored.
    if (list.length === 0 || (clusterKey !== null && !entry && !cluster)) {
      return 'idle'
    }
    return entry?.paused ? 'paused' : null
  })
  return useClockStore((state) => {
    const status = computeLiveStatus(connection, cluster, state.now - receivedAt)
    // The cluster list is current only while the page is connected.
    return connection === 'connected' && listedStatus ? listedStatus : status
  })
}

/** The live status outside a hook, for views that show several clusters. */
export function getLiveStatus(key: string, now: number): LiveStatus {
  const connection = useConnectionStore.getState().status
  const paused = useClusterListStore.getState().list?.some((entry) => entry.key === key && entry.paused)
  if (connection === 'connected' && paused) {
    return 'paused'
  }
  return computeLiveStatus(
    connection,
    useClusterStore.getState().clusters[key],
    now - (useLastUpdateStore.getState().receivedAt[key] ?? 0),
  )
}

const COLLECTIONS = { canSeeNodes: 'nodes', canSeeGuests: 'guests', canSeeStorage: 'storages' } as const

export type DataAvailability = 'loading' | 'waiting' | 'unreachable' | 'hidden' | 'seen'

/** Whether an empty list means that there are no items (`seen`), or why it does not. */
export function getDataAvailability(
  cluster: Cluster | null,
  kind: 'canSeeNodes' | 'canSeeGuests' | 'canSeeStorage',
): DataAvailability {
  if (!cluster) {
    return 'loading'
  }
  if (cluster.header.access && !cluster.header.access[kind]) {
    return 'hidden'
  }
  if (cluster.header.observedAt === null) {
    return cluster.header.unreachableSince === null ? 'waiting' : 'unreachable'
  }
  // Proxmox returns empty lists to a token without privileges, so the privileges must be known first.
  if (!cluster.header.access && cluster[COLLECTIONS[kind]].size === 0) {
    return 'waiting'
  }
  return 'seen'
}
