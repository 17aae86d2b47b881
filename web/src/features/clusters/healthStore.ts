import type { TaskView } from '../../contract/hubs.gen.ts'
import type { ApprovalView, HealthDetails, HealthLevel, PendingFix } from '../../contract/rest.gen.ts'
import { createStore } from '../../lib/createStore.ts'
import { formatCount, formatShortTime } from '../../lib/format.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import type { Cluster } from './clusterState.ts'
import type { LiveStatus } from './liveStatus.ts'
import { formatTaskType } from './taskNames.ts'

/** Information that is not a problem and does not affect the level. */
export interface HealthNotice {
  readonly text: string
  readonly href: string
  /** Set for failed Proxmox tasks. */
  readonly taskType?: string
}

export interface HealthSummary {
  readonly level: 'good' | 'warning' | 'critical' | 'unknown'
  readonly summary: string
  /** Set if the cluster is unreachable because Jarvis has shut it down. */
  readonly isShutDown?: true
  /** The targets of the worst problems, such as `node/pve1`. */
  readonly problemTargets: readonly string[]
  readonly notices: readonly HealthNotice[]
}

interface HealthStore {
  /** The server's health state by cluster key. */
  readonly all: Readonly<Record<string, HealthDetails>>
  /** The last request failed, so `all` may be outdated. */
  readonly failed: boolean
}

export const useHealthStore = createStore<HealthStore>('health', () => ({ all: {}, failed: false }))

/** Null until loaded. */
export type ServerHealth = HealthDetails | 'failed' | null

export const selectHealth = ({ all, failed }: HealthStore, cluster: string | undefined): ServerHealth =>
  failed ? 'failed' : (all[cluster ?? ''] ?? null)

export const useServerHealth = (cluster: string | undefined): ServerHealth =>
  useHealthStore((store) => selectHealth(store, cluster))

/** Whether Jarvis has shut the cluster down. A user with a scope can read this too. */
export const selectIsShutDown = (store: HealthStore, cluster: string): boolean =>
  !store.failed && store.all[cluster]?.state.isShutDown === true

export interface ProposedFixes {
  readonly cluster: string
  readonly fixes: readonly PendingFix[]
  readonly unlistedCount: number
}

/** Proposed fixes by cluster, without those that are already listed as an approval. */
export const proposedFixes = (all: HealthStore['all'], approvals: readonly ApprovalView[]): ProposedFixes[] =>
  Object.values(all)
    .map(({ state, pendingFixes }) => ({
      cluster: state.cluster,
      fixes: pendingFixes.filter((fix) => !approvals.some(({ id }) => id === fix.approvalId)),
      unlistedCount: state.pendingFixCount - pendingFixes.length,
    }))
    .filter(({ fixes, unlistedCount }) => fixes.length + unlistedCount > 0)

const RECENT_TASK_MS = 24 * 3_600_000

export const taskLogPath = (cluster: string, upid: string): string =>
  `${scopedPath(cluster, 'tasks')}?${new URLSearchParams({ upid })}`

const getEndTime = (task: TaskView) => Date.parse(task.endedAt ?? task.startedAt)

/** The tasks that failed in the last day, grouped by type and node. */
function listFailedTasks({ key, tasks, header }: Cluster): HealthNotice[] {
  const now = Date.parse(header.observedAt ?? '')
  const groups = new Map<string, { readonly count: number; readonly latest: TaskView }>()
  for (const task of tasks.values()) {
    if (task.state === 'failed' && now - getEndTime(task) < RECENT_TASK_MS) {
      const groupKey = `${task.type} ${task.node}`
      const { count, latest } = groups.get(groupKey) ?? { count: 0, latest: task }
      groups.set(groupKey, {
        count: count + 1,
        latest: getEndTime(task) > getEndTime(latest) ? task : latest,
      })
    }
  }
  return [...groups.values()]
    .sort((a, b) => b.count - a.count || getEndTime(b.latest) - getEndTime(a.latest))
    .map(({ count, latest }) => {
      const time = formatShortTime(getEndTime(latest))
      const when = count === 1 ? `at ${time}` : `${count} times, last at ${time}`
      return {
        text: `${formatTaskType(latest.type)} on ${latest.node} failed ${when}`,
        href: taskLogPath(key, latest.upid),
        taskType: latest.type,
      }
    })
}

function listNotices(cluster: Cluster, details: HealthDetails | null): HealthNotice[] {
  const notices = listFailedTasks(cluster)
  const uncheckedCount = details?.state.uncheckedCount ?? 0
  if (uncheckedCount > 0) {
    notices.push({
      text: `${formatCount(uncheckedCount, 'item')} could not be checked`,
      href: `${scopedPath(cluster.key, 'problems')}?show=unchecked`,
    })
  }
  return notices
}

const LEVELS: Readonly<Record<HealthLevel, HealthSummary['level']>> = {
  unknown: 'unknown',
  checking: 'unknown',
  healthy: 'good',
  warning: 'warning',
  critical: 'critical',
}

const NOT_LIVE_SUMMARIES: Partial<Record<LiveStatus, string>> = {
  connecting: 'Connecting to the cluster…',
  idle: 'No cluster is monitored.',
  paused: 'Monitoring is paused. Showing the last known state.',
  waiting: 'Waiting for the first response from Proxmox…',
  stale: 'No recent updates. Showing the last known state, which may be out of date.',
  unreachable: 'The cluster is unreachable. Showing the last known state, which may be out of date.',
  reconnecting: 'The connection to Jarvis was lost. Showing the last known state.',
}

function getNotLiveSummary(cluster: Cluster | null, live: LiveStatus): string | undefined {
  if (live === 'unreachable' && cluster?.header.observedAt === null) {
    return 'The cluster is unreachable. No data has been received yet.'
  }
  return NOT_LIVE_SUMMARIES[live]
}

/** Presents the server's health state. The state is unknown while this page has no current data. */
export function summarizeHealth(
  cluster: Cluster | null,
  live: LiveStatus,
  server: ServerHealth,
): HealthSummary {
  const details = server === 'failed' ? null : server
  const notices = cluster ? listNotices(cluster, details) : []
  const problemTargets = details?.problems.map(({ target }) => target) ?? []
  if (live === 'unreachable' && details?.state.isShutDown) {
    const summary = 'The cluster was shut down. Showing the last known state.'
    return { level: 'unknown', summary, isShutDown: true, problemTargets, notices }
  }
  const notLiveSummary = getNotLiveSummary(cluster, live)
  if (!cluster || notLiveSummary || !details) {
    const fallback = server === 'failed' ? 'Cannot load the health state.' : 'Loading the health state…'
    return { level: 'unknown', summary: notLiveSummary ?? fallback, problemTargets, notices }
  }
  return { level: LEVELS[details.state.level], summary: details.state.summary, problemTargets, notices }
}
