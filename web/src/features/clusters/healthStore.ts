import { create } from 'zustand'
import type { TaskView } from '../../contract/hubs.gen.ts'
import type {
  ApprovalView,
  HealthDetails,
  HealthLevel,
  HealthProblem,
  PendingFix,
} from '../../contract/rest.gen.ts'
import { formatTime, formatCount } from '../../lib/format.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { formatTaskSubject, formatTaskSubjectPlural } from '../activity/tasks/taskNames.ts'
import type { LiveStatus } from './liveStatus.ts'
import type { Cluster } from './clusterState.ts'
import { targetHref } from '../incidents/incidentDisplay.ts'

export interface HealthFinding {
  readonly level: 'critical' | 'warning' | 'notice'
  readonly text: string
  readonly href: string | null
}

export interface HealthSummary {
  readonly level: 'good' | 'warning' | 'critical' | 'unknown'
  readonly summary: string
  /** The problem that the sentence names; also the first of the findings. */
  readonly headline: HealthFinding | null
  readonly findings: readonly HealthFinding[]
  /** Problems beyond those that the server lists. */
  readonly unlistedCount: number
}

interface HealthStore {
  /** The server's health state by cluster key. */
  readonly all: Readonly<Record<string, HealthDetails>>
  /** The last request failed, so `all` may be outdated. */
  readonly failed: boolean
}

export const useHealthStore = create<HealthStore>(() => ({ all: {}, failed: false }))

/** Null until loaded. */
export type ServerHealth = HealthDetails | 'failed' | null

export const selectHealth = ({ all, failed }: HealthStore, cluster: string | undefined): ServerHealth =>
  failed ? 'failed' : (all[cluster ?? ''] ?? null)

export const useServerHealth = (cluster: string | undefined): ServerHealth =>
  useHealthStore((store) => selectHealth(store, cluster))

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

const LATELY = 24 * 3_600_000

const ended = (task: TaskView) => Date.parse(task.endedAt ?? task.startedAt)

/** Failures of the last day, those of one kind on one node as one. */
function aboutTasks({ tasks, header }: Cluster): HealthFinding[] {
  const now = Date.parse(header.observedAt ?? '')
  const failed = [...tasks.values()].filter((task) => task.state === 'failed' && now - ended(task) < LATELY)
  const groups = new Map<string, TaskView[]>()
  for (const task of failed) {
    const what = `${task.type} ${task.node}`
    groups.set(what, [...(groups.get(what) ?? []), task])
  }
  return [...groups.values()]
    .map((all) => ({ all, last: all.reduce((a, b) => (ended(a) > ended(b) ? a : b)) }))
    .sort((a, b) => b.all.length - a.all.length || ended(b.last) - ended(a.last))
    .map(({ all, last }) => {
      const at = formatTime(ended(last)).slice(0, 5)
      const text =
        all.length === 1
          ? `${formatTaskSubject(last.type)} on ${last.node} failed at ${at}`
          : `${formatTaskSubjectPlural(last.type)} on ${last.node} failed ${all.length} times, last at ${at}`
      return { level: 'notice', text, href: null }
    })
}

const toFinding = (
  cluster: string,
  { level, target, title, detail, incidentId }: HealthProblem,
): HealthFinding => ({
  level: level === 'critical' ? 'critical' : 'warning',
  text: detail ?? title,
  href: incidentId === null ? targetHref(cluster, target) : buildPath('c', cluster, 'incidents', incidentId),
})

/** The server's problems, followed by notices that do not affect the level. */
function listFindings(cluster: Cluster, details: HealthDetails | null): HealthFinding[] {
  const findings = details?.problems.map((problem) => toFinding(cluster.key, problem)) ?? []
  const uncheckedCount = details?.state.uncheckedCount ?? 0
  if (uncheckedCount > 0) {
    const text = `${formatCount(uncheckedCount, 'item')} could not be checked`
    findings.push({ level: 'notice', text, href: buildPath('c', cluster.key, 'incidents') })
  }
  return [...findings, ...aboutTasks(cluster)]
}

const levels: Readonly<Record<HealthLevel, HealthSummary['level']>> = {
  unknown: 'unknown',
  checking: 'unknown',
  healthy: 'good',
  warning: 'warning',
  critical: 'critical',
}

const sightless: Partial<Record<LiveStatus, string>> = {
  connecting: 'Looking at the cluster…',
  idle: 'Nothing is being watched.',
  paused: 'Paused: nothing is asked of this cluster. This is the last known state.',
  waiting: 'Waiting for the first answer of Proxmox.',
  stale: 'Nothing has arrived for a while. This is the last known state, and it may be wrong.',
  blind: 'Proxmox cannot be read. This is the last known state, and it may be wrong.',
  reconnecting: 'The connection to Jarvis is lost. This is the last known state.',
}

/** Presents the server's health state. The state is unknown while this page has no current data. */
export function summarizeHealth(cluster: Cluster | null, live: LiveStatus, server: ServerHealth): HealthSummary {
  const details = server === 'failed' ? null : server
  const findings = cluster ? listFindings(cluster, details) : []
  const unlistedCount = details ? details.state.problemCount - details.problems.length : 0
  const never = live === 'blind' && cluster?.header.observedAt === null
  const blind = never ? 'Proxmox cannot be read, and nothing is known of it yet.' : sightless[live]
  if (!cluster || blind || !details) {
    const missing =
      server === 'failed' ? 'The health state could not be loaded.' : 'Loading the health state…'
    return { level: 'unknown', summary: blind ?? missing, headline: null, findings, unlistedCount }
  }
  const level = levels[details.state.level]
  const headline = level === 'warning' || level === 'critical' ? (findings[0] ?? null) : null
  return { level, summary: details.state.summary, headline, findings, unlistedCount }
}
