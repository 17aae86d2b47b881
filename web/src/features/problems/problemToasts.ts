import type { EventView } from '../../contract/hubs.gen.ts'
import { isDeviceCluster, targetHref } from '../../lib/routing/paths.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { problemPath } from './problemDisplay.ts'

export interface ProblemToast {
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

export interface ProblemToastChanges {
  readonly shown: readonly ProblemToast[]
  /** The ids of toasts whose problems have ended. */
  readonly resolvedIds: readonly string[]
}

/** A place in a toast, which can stand for several problems of one kind. */
interface Slot {
  readonly id: string
  readonly key: string
}

interface AnnouncedProblem extends Slot {
  isCritical: boolean
  /** The kinds and targets of its alerts and incidents that have not ended. */
  readonly openFaults: Set<string>
}

export interface ToastState {
  /** The toasts on screen, by toast id and then by slot key. */
  readonly visible: Map<string, Map<string, ProblemToast>>
  /** The problems that have had their toast, by problem ID. */
  readonly announced: Map<string, AnnouncedProblem>
}

export const createToastState = (): ToastState => ({ visible: new Map(), announced: new Map() })

/** Maps a recovery event to the event that reported the problem. */
const PROBLEM_BY_RECOVERY: Readonly<Record<string, string>> = {
  'cluster.sighted': 'cluster.blind',
  'quorum.regained': 'quorum.lost',
  'node.online': 'node.offline',
  'node.returned': 'node.missing',
  'node.removed': 'node.missing',
  'storage.available': 'storage.unavailable',
  'power.summary': 'power.shutting-down',
}

/** Maps an alert kind to the cluster event whose toast the alert replaces. */
const EVENT_BY_ALERT_KIND: Readonly<Record<string, string>> = {
  'cluster-blind': 'cluster.blind',
  'quorum-lost': 'quorum.lost',
  'node-offline': 'node.offline',
  'node-missing': 'node.missing',
  'storage-offline': 'storage.unavailable',
  'guest-io-error': 'guest.paused',
  'guest-internal-error': 'guest.paused',
  ha: 'guest.ha',
}

const OPENING_TYPES = ['alert.raised', 'incident.opened', 'incident.escalated']
const CLOSING_TYPES = ['alert.cleared', 'incident.resolved']
const TYPES_THAT_END = new Set([...Object.values(EVENT_BY_ALERT_KIND), ...Object.values(PROBLEM_BY_RECOVERY)])

/** Older events, such as those replayed after a reconnect, get no toast. */
const MAX_AGE_MS = 120_000
const MAX_VISIBLE_TOASTS = 20
const MAX_ANNOUNCED_PROBLEMS = 1_000

/** The data of an alert or incident event. */
interface Fault {
  readonly kind: string
  /** The id of the alert that caused this one. */
  readonly cause: string | null
  readonly problemId: string | null
}

/** Returns null unless the event opens or closes an alert or incident. */
function getFault({ type, data }: EventView): Fault | null {
  if (!OPENING_TYPES.includes(type) && !CLOSING_TYPES.includes(type)) {
    return null
  }
  const { kind = '', cause = null, problemId = null } = (data ?? {}) as Partial<Fault>
  return { kind: EVENT_BY_ALERT_KIND[kind] ?? `monitor ${kind}`, cause, problemId }
}

/** Problems that can end have one slot per target, all other errors one per event. */
function getSlot(type: string, event: EventView): Slot {
  const canEnd = TYPES_THAT_END.has(type) || type.startsWith('monitor ')
  return {
    id: `${type} ${event.cluster ?? ''}`,
    key: canEnd ? (event.target ?? event.node ?? '') : String(event.id),
  }
}

function getHref({ cluster, node, target, correlation }: EventView, fault: Fault | null): string | null {
  const problemId = fault && (fault.problemId ?? correlation)
  if (problemId !== null) {
    return problemPath({ cluster, id: problemId })
  }
  if (cluster === null) {
    return null
  }
  if (isDeviceCluster(cluster) || target?.startsWith('guest/')) {
    return targetHref(cluster, target ?? '')
  }
  return node === null ? buildPath('c', cluster, 'activity') : buildPath('c', cluster, 'node', node)
}

/** The problem that follows a failed backup task names the guests and the cause. */
const isFailedBackupTask = ({ type, target }: EventView) =>
  type === 'task.failed' && target?.includes(':vzdump:') === true

/** Returns null if the event needs no toast. An incident gets one even if it is only a warning. */
function getSeverity(event: EventView, fault: Fault | null, now: number): ProblemToast['severity'] | null {
  const isConsequence = fault !== null && fault.cause !== null
  if (now - Date.parse(event.at) > MAX_AGE_MS || isConsequence || isFailedBackupTask(event)) {
    return null
  }
  if (event.severity === 'critical' || event.severity === 'error') {
    return event.severity
  }
  return event.type === 'incident.opened' || event.type === 'incident.escalated' ? 'error' : null
}

/** The slot whose problem the event ends, if any. A problem ends with the last of its faults. */
function findEndedSlot(event: EventView, fault: Fault | null, { announced }: ToastState): Slot | null {
  if (fault === null) {
    const type = PROBLEM_BY_RECOVERY[event.type]
    return type === undefined ? null : getSlot(type, event)
  }
  const problem = announced.get(fault.problemId ?? '')
  if (!problem) {
    return getSlot(fault.kind, event)
  }
  problem.openFaults.delete(`${fault.kind} ${event.target}`)
  return problem.openFaults.size === 0 ? problem : null
}

/** HA reports each guest of a failed node, which is part of that node's problem. */
const followsNodeFailure = ({ type, cluster, node }: EventView, { announced }: ToastState) =>
  type === 'guest.ha' &&
  [...announced.values()].some(
    ({ id, openFaults }) => id === `node.offline ${cluster}` && openFaults.has(`node.offline node/${node}`),
  )

/** A problem keeps its slot. After its toast has closed, it gets another one only when it becomes critical. */
function findSlotToShow(event: EventView, fault: Fault | null, state: ToastState): Slot | null {
  const slot = getSlot(fault?.kind ?? event.type, event)
  if (!fault?.problemId) {
    return followsNodeFailure(event, state) ? null : slot
  }
  const known = state.announced.get(fault.problemId)
  const problem = known ?? { ...slot, isCritical: false, openFaults: new Set<string>() }
  const becomesCritical = event.severity === 'critical' && !problem.isCritical
  problem.isCritical ||= becomesCritical
  problem.openFaults.add(`${fault.kind} ${event.target}`)
  state.announced.set(fault.problemId, problem)
  return !known || becomesCritical || state.visible.get(problem.id)?.has(problem.key) ? problem : null
}

type ClusterNameLookup = (cluster: string) => string

/** Updates `state` for one event. Returns the id of the toast that changed, if any. */
function applyEvent(
  event: EventView,
  state: ToastState,
  getClusterName: ClusterNameLookup,
  now: number,
): string | null {
  const { visible } = state
  const fault = getFault(event)
  if (CLOSING_TYPES.includes(event.type) || event.type in PROBLEM_BY_RECOVERY) {
    const ended = findEndedSlot(event, fault, state)
    return ended && visible.get(ended.id)?.delete(ended.key) ? ended.id : null
  }
  const severity = getSeverity(event, fault, now)
  const slot = severity && findSlotToShow(event, fault, state)
  if (!severity || !slot) {
    return null
  }
  const { id, key } = slot
  const { summary, cluster, node } = event
  const hasCluster = cluster !== null && !isDeviceCluster(cluster)
  const subject = [hasCluster && getClusterName(cluster), node].filter(Boolean).join(' · ')
  const slots = visible.get(id) ?? new Map<string, ProblemToast>()
  // An escalation says why there is no fix, but not what is wrong.
  const text = event.type === 'incident.escalated' ? (slots.get(key)?.text ?? summary) : summary
  slots.delete(key)
  visible.set(id, slots.set(key, { id, severity, text, subject, count: 1, href: getHref(event, fault) }))
  return id
}

/** Returns the toasts to show and to dismiss for new events, and updates `state`. */
export function deriveProblemToasts(
  events: readonly EventView[],
  state: ToastState,
  getClusterName: ClusterNameLookup,
  now: number,
): ProblemToastChanges {
  const { visible, announced } = state
  const changedIds = new Set(events.flatMap((event) => applyEvent(event, state, getClusterName, now) ?? []))
  const shown: ProblemToast[] = []
  const resolvedIds: string[] = []
  for (const id of changedIds) {
    const toasts = [...(visible.get(id)?.values() ?? [])]
    const latest = toasts.at(-1)
    if (latest) {
      shown.push({ ...latest, count: toasts.length })
    } else {
      visible.delete(id)
      resolvedIds.push(id)
    }
  }
  if (visible.size > MAX_VISIBLE_TOASTS) {
    visible.clear()
  }
  if (announced.size > MAX_ANNOUNCED_PROBLEMS) {
    announced.clear()
  }
  return { shown, resolvedIds }
}
