import { useToolRunStore } from '../features/actions/store.ts'
import { forgetAnswers, useAnswers } from '../hooks/answers.ts'
import { resetChatStore } from '../features/chat/store.ts'
import { useClusterStore } from '../features/clusters/store.ts'
import { useClusterListStore } from '../features/clusters/clusterListStore.ts'
import { advanceSessionEpoch } from '../lib/sessionEpoch.ts'
import { useEventStore } from '../features/activity/events/store.ts'
import { useGateStore } from '../features/approvals/store.ts'
import { useHealthStore } from '../features/clusters/healthStore.ts'
import { useMetricsStore } from '../features/history/metricsStore.ts'
import { useTaskProgressStore } from '../features/activity/tasks/progressStore.ts'
import { useSpendStore } from '../features/spending/store.ts'
import { useTrendStore } from '../features/clusters/trendStore.ts'

/** What the next user of this screen must not find, be it still under way. */
export function resetStores(): void {
  advanceSessionEpoch()
  useClusterStore.setState({ clusters: {} })
  useClusterListStore.setState({ list: null })
  useTrendStore.setState({ all: {} })
  useTaskProgressStore.setState({ all: new Map() })
  useMetricsStore.setState({ histories: {} })
  useEventStore.setState({ feeds: {}, lastId: null, latestEvents: [] })
  useGateStore.setState({ pendingApprovals: null, error: null, killSwitch: null, breakGlassSessions: [] })
  useHealthStore.setState({ all: {}, failed: false })
  useSpendStore.setState({ spend: null })
  useToolRunStore.setState({ runs: new Map(), dialog: null })
  resetChatStore()
  forgetAnswers()
}

const without = <T>(all: Readonly<Record<string, T>>, isOf: (key: string) => boolean) =>
  Object.fromEntries(Object.entries(all).filter(([key]) => !isOf(key)))

/** Everything under the key of a cluster that is no longer watched: another may come to have it. Its events stay in the
 * record, and so in the feed. */
export function clearClusterData(cluster: string): void {
  const isOf = (key: string) => key === cluster
  const begins = (key: string) => key.startsWith(`${cluster} `)
  useClusterStore.setState(({ clusters: all }) => ({ clusters: without(all, isOf) }))
  useHealthStore.setState(({ all }) => ({ all: without(all, isOf) }))
  useTrendStore.setState(({ all }) => ({ all: without(all, isOf) }))
  useMetricsStore.setState(({ histories: all }) => ({ histories: without(all, begins) }))
  useAnswers.setState(({ all }) => ({ all: without(all, (key) => key.split(' ')[1] === cluster) }))
  useTaskProgressStore.setState(({ all }) => ({ all: new Map([...all].filter(([key]) => !begins(key))) }))
}
