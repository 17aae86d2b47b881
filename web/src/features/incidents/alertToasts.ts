import type { EventView } from '../../contract/hubs.gen.ts'
import { BACKUP_SERVER_CLUSTER, targetHref } from '../../lib/paths.ts'
import { buildPath } from '../../lib/urlPath.ts'

export interface AlertToast {
  /** Shared by problems of one kind in one cluster, so that their toasts replace each other. */
  readonly id: string
  readonly severity: 'error' | 'critical'
  readonly text: string
  /** The cluster and node. */
  readonly subject: string
  /** The number of problems of this kind, including this one. */
  readonly count: number
  readonly href: string | null
}

export interface AlertToastChanges {
  readonly shown: readonly AlertToast[]
  /** The ids of toasts whose problems have ended. */
  readonly resolvedIds: readonly string[]
}

/** Toasts whose problems have not ended, by toast id and then by problem key. */
export type ActiveAlerts = Map<string, Map<string, AlertToast>>

/** Maps a recovery event to the event that reported the problem. */
const PROBLEM_BY_RECOVERY: Readonly<Record<string, string>> = {
  'cluster.sighted': 'cluster.blind',
  'quorum.regained': 'quorum.lost',
  'node.online': 'node.offline',
  'node.returned': 'node.missing',
  'storage.available': 'storage.unavailable',
}

/** Maps an alert kind to the cluster event whose toast the alert replaces. */
const EVENT_BY_ALERT_KIND: Readonly<Record<string, string>> = {
  'cluster-blind': 'cluster.blind',
  'quorum-lost': 'quorum.lost',
  'node-offline': 'node.offline',
  'node-missing': 'node.missing',
  'storage-offline': 'storage.unavailable',
}

const OPENING_TYPES = ['alert.raised', 'incident.opened', 'incident.escalated']
const CLOSING_TYPES = ['alert.cleared', 'incident.resolved']
const RECOVERABLE_TYPES = new Set(Object.values(PROBLEM_BY_RECOVERY))

/** Older events, such as those replayed after a reconnect, get no toast. */
const MAX_AGE_MS = 120_000
const MAX_ACTIVE_TOASTS = 20

interface MonitorProblem {
  readonly kind: string
  /** The id of the alert that caused this one. */
  readonly cause: string | null
}

/** Returns null unless the event opens or closes an alert or incident. */
function getMonitorProblem({ type, data }: EventView): MonitorProblem | null {
  if (!OPENING_TYPES.includes(type) && !CLOSING_TYPES.includes(type)) {
    return null
  }
  const { kind = '', cause = null } = (data ?? {}) as Partial<MonitorProblem>
  return { kind: EVENT_BY_ALERT_KIND[kind] ?? `monitor ${kind}`, cause }
}

const getToastId = (type: string, cluster: string | null) => `${type} ${cluster ?? ''}`

function getHref({ type, cluster, node, target, correlation }: EventView): string | null {
  if (cluster === null) {
    return null
  }
  if (cluster === BACKUP_SERVER_CLUSTER) {
    return targetHref(cluster, target ?? '')
  }
  if (type.startsWith('incident.') && correlation !== null) {
    return buildPath('c', cluster, 'incidents', correlation)
  }
  if (type.startsWith('alert.')) {
    return buildPath('c', cluster, 'incidents')
  }
  const vmid = /^guest\/(\d+)$/.exec(target ?? '')?.[1]
  if (vmid) {
    return buildPath('c', cluster, 'guest', vmid)
  }
  return node === null ? buildPath('c', cluster, 'activity') : buildPath('c', cluster, 'node', node)
}

/** Returns null if the event needs no toast. An incident gets one even if it is only a warning. */
function getSeverity(
  event: EventView,
  problem: MonitorProblem | null,
  now: number,
): AlertToast['severity'] | null {
  if (now - Date.parse(event.at) > MAX_AGE_MS || (problem && problem.cause !== null)) {
    return null
  }
  if (event.severity === 'critical' || event.severity === 'error') {
    return event.severity
  }
  return event.type === 'incident.opened' || event.type === 'incident.escalated' ? 'error' : null
}

/** Problems that can end are counted per target, all others per event. */
const getProblemKey = (type: string, event: EventView) =>
  RECOVERABLE_TYPES.has(type) || type.startsWith('monitor ')
    ? (event.target ?? event.node ?? '')
    : String(event.id)

/** Removes the problem that the event ends. Returns null if it ends none. */
function resolveProblem(
  event: EventView,
  active: ActiveAlerts,
): { id: string; remaining: AlertToast | null } | null {
  const type = CLOSING_TYPES.includes(event.type)
    ? getMonitorProblem(event)?.kind
    : PROBLEM_BY_RECOVERY[event.type]
  if (type === undefined) {
    return null
  }
  const id = getToastId(type, event.cluster)
  const problems = active.get(id)
  if (!problems?.delete(getProblemKey(type, event))) {
    return null
  }
  const latest = [...problems.values()].at(-1)
  if (latest) {
    return { id, remaining: { ...latest, count: problems.size } }
  }
  active.delete(id)
  return { id, remaining: null }
}

/** Returns the toasts to show and to dismiss for new events, and updates `active`. */
export function deriveAlertToasts(
  events: readonly EventView[],
  active: ActiveAlerts,
  getClusterName: (cluster: string) => string,
  now: number,
): AlertToastChanges {
  const shown = new Map<string, AlertToast>()
  const resolvedIds = new Set<string>()
  for (const event of events) {
    const resolved = resolveProblem(event, active)
    if (resolved?.remaining) {
      shown.set(resolved.id, resolved.remaining)
    } else if (resolved) {
      shown.delete(resolved.id)
      resolvedIds.add(resolved.id)
    }
    const problem = getMonitorProblem(event)
    const severity = getSeverity(event, problem, now)
    if (severity === null) {
      continue
    }
    const { summary: text, cluster, node } = event
    const type = problem?.kind ?? event.type
    const id = getToastId(type, cluster)
    const problems = active.get(id) ?? new Map<string, AlertToast>()
    const key = getProblemKey(type, event)
    const hasCluster = cluster !== null && cluster !== BACKUP_SERVER_CLUSTER
    const subject = [hasCluster && getClusterName(cluster), node].filter(Boolean).join(' · ')
    problems.delete(key)
    const toast = { id, severity, text, subject, count: problems.size + 1, href: getHref(event) }
    active.set(id, problems.set(key, toast))
    shown.set(id, toast)
  }
  if (active.size > MAX_ACTIVE_TOASTS) {
    active.clear()
  }
  return { shown: [...shown.values()], resolvedIds: [...resolvedIds] }
}
