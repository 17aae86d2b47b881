import { useDeferredValue, useMemo } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { useClusterListStore } from './clusterListStore.ts'
import type { Cluster } from './clusterState.ts'
import { type HealthSummary, selectHealth, summarizeHealth, useHealthStore } from './healthStore.ts'
import { getLiveStatus, type LiveStatus } from './liveStatus.ts'
import { useScopedClusters } from './useScopedClusters.ts'

export interface ClusterStatus {
  readonly key: string
  readonly name: string
  /** Null until the first snapshot arrives. */
  readonly state: Cluster | null
  readonly live: LiveStatus
  readonly health: HealthSummary
}

/** The state and health of one cluster, or of all when `scope` is empty. Clusters without data are included. */
export function useClusterStatuses(scope: string): readonly ClusterStatus[] {
  const clusters = useScopedClusters(scope)
  const list = useClusterListStore((store) => store.list)
  const health = useHealthStore()
  const keys = useMemo(() => {
    if (scope !== '') {
      return [scope]
    }
    return [...new Set([...clusters, ...(list ?? [])].map(({ key }) => key))].sort()
  }, [scope, clusters, list])
  // Renders at once when the connection changes, instead of at the next clock tick.
  useConnectionStore((connection) => connection.status)
  const liveStatuses = useClockStore(useShallow(({ now }) => keys.map((key) => getLiveStatus(key, now))))

  const statuses = useMemo(
    () =>
      keys.map((key, index): ClusterStatus => {
        const state = clusters.find((cluster) => cluster.key === key) ?? null
        const live = liveStatuses[index] ?? 'connecting'
        const name = list?.find((entry) => entry.key === key)?.name ?? state?.header.name ?? key
        return { key, name, state, live, health: summarizeHealth(state, live, selectHealth(health, key)) }
      }),
    [keys, clusters, list, liveStatuses, health],
  )
  return useDeferredValue(statuses)
}
