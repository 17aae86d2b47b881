import type { StatusShape, StatusTone } from '../../../components/status/StatusIcon.tsx'
import { formatResourceCounts } from '../formatResourceCounts.ts'
import type { LiveStatus } from '../liveStatus.ts'
import { useClusterStore } from '../store.ts'

interface StatusDisplay {
  readonly label: string
  readonly shape: StatusShape
  readonly tone: StatusTone
}

export const clusterStatusDisplay: Readonly<Record<LiveStatus, StatusDisplay>> = {
  connecting: { label: 'Connecting', shape: 'spin', tone: 'info' },
  waiting: { label: 'Waiting for data', shape: 'spin', tone: 'info' },
  idle: { label: 'Not monitored', shape: 'ring', tone: 'off' },
  paused: { label: 'Paused', shape: 'bars', tone: 'info' },
  live: { label: 'Live', shape: 'disc', tone: 'good' },
  stale: { label: 'Stale data', shape: 'triangle', tone: 'warn' },
  unreachable: { label: 'Unreachable', shape: 'cross', tone: 'bad' },
  reconnecting: { label: 'Reconnecting', shape: 'spin', tone: 'warn' },
}

/** A cluster's node and guest counts as text, or null before its first poll. */
export const useResourceCounts = (key: string): string | null =>
  useClusterStore(({ clusters }) => {
    const cluster = clusters[key]
    return cluster && cluster.header.observedAt !== null ? formatResourceCounts(cluster) : null
  })
