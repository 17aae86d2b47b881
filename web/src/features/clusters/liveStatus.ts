import { useClockStore } from '../../lib/clockStore.ts'
import { useClusterKey, useClusterStore, useLastUpdateStore } from './store.ts'
import { useClusterListStore } from './clusterListStore.ts'
import { type ConnectionState, useConnectionStore } from '../../lib/connectionStore.ts'
import type { Cluster } from './clusterState.ts'

export type LiveStatus = 'connecting' | 'idle' | 'live' | 'waiting' | 'paused' | 'stale' | 'blind' | 'reconnecting'

const MISSED_CADENCES = 2.5

/** `silence` is the milliseconds since anything of it arrived. Judged by what arrived here, never by what the server says of itself. */
export function computeLiveStatus(link: ConnectionState['status'], cluster: Cluster | undefined, silence: number): LiveStatus {
  if (link === 'reconnecting') {
    return 'reconnecting'
  }
  if (link === 'connecting' || !cluster) {
    return 'connecting'
  }
  const { blindSince, observedAt, cadenceSeconds } = cluster.header
  if (silence > MISSED_CADENCES * Math.max(cadenceSeconds, 10) * 1_000) {
    return 'stale'
  }
  if (blindSince !== null) {
    return 'blind'
  }
  return observedAt === null ? 'waiting' : 'live'
}

export function useLiveStatus(key?: string): LiveStatus {
  const current = useClusterKey()
  const link = useConnectionStore((state) => state.status)
  const cluster = useClusterStore((state) => state.clusters[key ?? current ?? ''])
  const at = useLastUpdateStore((state) => state.receivedAt[key ?? current ?? ''] ?? 0)
  const told = useClusterListStore(({ list }) => {
    if (list === null) {
      return null
    }
    const shown = key ?? current
    const entry = list.find((each) => each.key === shown)
    // Of a cluster that nobody watches nothing will ever come.
    if (list.length === 0 || (shown !== null && !entry && !cluster)) {
      return 'idle'
    }
    return entry?.paused ? 'paused' : null
  })
  return useClockStore((state) => {
    const judged = computeLiveStatus(link, cluster, state.now - at)
    // Without our own connection nobody knows whether that still holds.
    return link === 'connected' && told ? told : judged
  })
}

/** The same for any cluster, for what draws many of them at a time. */
export function getLiveStatus(key: string, now: number): LiveStatus {
  const link = useConnectionStore.getState().status
  const paused = useClusterListStore.getState().list?.some((entry) => entry.key === key && entry.paused)
  if (link === 'connected' && paused) {
    return 'paused'
  }
  return computeLiveStatus(link, useClusterStore.getState().clusters[key], now - (useLastUpdateStore.getState().receivedAt[key] ?? 0))
}

const ROWS = { canSeeNodes: 'nodes', canSeeGuests: 'guests', canSeeStorage: 'storages' } as const

export type DataAvailability = 'loading' | 'waiting' | 'blind' | 'hidden' | 'seen'

/** Whether an empty list may be believed. */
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
    return cluster.header.blindSince === null ? 'waiting' : 'blind'
  }
  // Without rights Proxmox sends empty lists: until the rights were read, an empty one says nothing.
  if (!cluster.header.access && cluster[ROWS[kind]].size === 0) {
    return 'waiting'
  }
  return 'seen'
}
