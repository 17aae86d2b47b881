import type { StoreApi } from 'zustand'
import { useToolRunStore } from '../features/actions/store.ts'
import { resetChatStore } from '../features/chat/store.ts'
import { useClusterListStore } from '../features/clusters/clusterListStore.ts'
import { useHealthStore } from '../features/clusters/healthStore.ts'
import { useClusterStore } from '../features/clusters/store.ts'
import { useTaskProgressStore } from '../features/clusters/taskProgressStore.ts'
import { useTrendStore } from '../features/clusters/trendStore.ts'
import { useEventStore } from '../features/events/store.ts'
import { useGateStore } from '../features/safety/store.ts'
import { useSpendingStore } from '../features/spending/store.ts'
import { queryClient } from '../lib/api/queryClient.ts'
import { endIdentityConfirmation } from '../lib/auth/identityConfirmation.ts'
import { advanceSessionEpoch } from '../lib/auth/sessionEpoch.ts'
import { useNoticeStore } from '../lib/noticeStore.ts'
import { useAssistantStore, useOverlayStore } from './overlayStore.ts'

function reset<T>(store: StoreApi<T>): void {
  store.setState(store.getInitialState(), true)
}

/** Clears everything that the next user of this browser must not see, including responses that are still in flight. */
export function resetStores(): void {
  advanceSessionEpoch()
  endIdentityConfirmation(false)
  queryClient.clear()
  reset(useClusterStore)
  reset(useClusterListStore)
  reset(useTrendStore)
  reset(useTaskProgressStore)
  reset(useEventStore)
  reset(useGateStore)
  reset(useHealthStore)
  reset(useSpendingStore)
  reset(useToolRunStore)
  reset(useNoticeStore)
  reset(useOverlayStore)
  reset(useAssistantStore)
  resetChatStore()
}

function omit<T>(record: Readonly<Record<string, T>>, key: string): Record<string, T> {
  return Object.fromEntries(Object.entries(record).filter(([entryKey]) => entryKey !== key))
}

/** Clears the data of a removed cluster, because another cluster can reuse its key. Its events stay in the log. */
export function clearClusterData(cluster: string): void {
  useClusterStore.setState(({ clusters }) => ({ clusters: omit(clusters, cluster) }))
  useHealthStore.setState(({ all }) => ({ all: omit(all, cluster) }))
  useTrendStore.setState(({ all }) => ({ all: omit(all, cluster) }))
  useTaskProgressStore.setState(({ all }) => ({
    all: new Map([...all].filter(([key]) => !key.startsWith(`${cluster} `))),
  }))
  const predicate = ({ queryKey }: { readonly queryKey: readonly unknown[] }) => queryKey[1] === cluster
  queryClient.removeQueries({ predicate, type: 'inactive' })
  // Removing a query does not update the components that still show it.
  void queryClient.resetQueries({ predicate })
}
