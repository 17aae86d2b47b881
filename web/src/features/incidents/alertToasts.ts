import type { EventView } from '../../contract/hubs.gen.ts'
import { buildPath } from '../../lib/urlPath.ts'

export interface AlertToast {
  /** Things of one kind in one cluster share it, so that one takes the place of another. */
  readonly id: string
  readonly severity: 'error' | 'critical'
  readonly text: string
  /** What it is about, such as the cluster and the node. */
  readonly subject: string
  /** How many of its kind have come, itself included. */
  readonly count: number
  readonly href: string | null
}

/** What says that a trouble is over, by the type of event that told of it. */
const ends: Readonly<Record<string, string>> = {
  'cluster.sighted': 'cluster.blind',
  'quorum.regained': 'quorum.lost',
  'node.online': 'node.offline',
  'node.returned': 'node.missing',
  'storage.available': 'storage.unavailable',
}

/** The monitor's word on a trouble takes the place of what told of it before, by its kind. */
const same: Readonly<Record<string, string>> = {
  'cluster-blind': 'cluster.blind',
  'quorum-lost': 'quorum.lost',
  'node-offline': 'node.offline',
  'node-missing': 'node.missing',
  'storage-offline': 'storage.unavailable',
}
const begins = ['alert.raised', 'incident.opened', 'incident.escalated']
const finishes = ['alert.cleared', 'incident.resolved']

interface Told {
  readonly kind: string
  /** What it follows from is told of already. */
  readonly cause: string | null
}

/** What an event of the monitor is about; null for any other. */
function toldBy({ type, data }: EventView): Told | null {
  if (!begins.includes(type) && !finishes.includes(type)) {
    return null
  }
  const { kind = '', cause = null } = (data ?? {}) as Partial<Told>
  return { kind: same[kind] ?? `monitor ${kind}`, cause }
}

/** Older than this it is history, such as what a reconnect brings, and belongs in the feed. */
const FRESH = 120_000
const KEPT = 20

const idOf = (type: string, cluster: string | null) => `${type} ${cluster ?? ''}`

function hrefOf({ type, cluster, node, target, correlation }: EventView): string | null {
  if (cluster === null) {
    return null
  }
  if (type.startsWith('incident.') && correlation !== null) {
    return buildPath('c', cluster, 'incidents', correlation)
  }
  if (type.startsWith('alert.')) {
    return buildPath('c', cluster, 'incidents')
  }
  const guest = /^guest\/(\d+)$/.exec(target ?? '')?.[1]
  if (guest) {
    return buildPath('c', cluster, 'guest', guest)
  }
  return node === null ? buildPath('c', cluster, 'feed') : buildPath('c', cluster, 'node', node)
}

export interface AlertToastChanges {
  readonly shown: readonly AlertToast[]
  /** Ids of those whose trouble is over. */
  readonly resolvedIds: readonly string[]
}

/** How grave it is for whoever looks; null when it can wait in the feed. An incident cannot, though it be a warning. */
function gravity(event: EventView, told: Told | null, now: number): AlertToast['severity'] | null {
  if (now - Date.parse(event.at) > FRESH || (told && told.cause !== null)) {
    return null
  }
  if (event.severity === 'critical' || event.severity === 'error') {
    return event.severity
  }
  return event.type === 'incident.opened' || event.type === 'incident.escalated' ? 'error' : null
}

const withEnd = new Set(Object.values(ends))

/** What of a kind is in trouble; of what never ends, each event counts. */
const markOf = (type: string, event: EventView) =>
  withEnd.has(type) || type.startsWith('monitor ') ? (event.target ?? event.node ?? '') : String(event.id)

/** What has been shown and not yet put away: by the alert's id, and within it by what is in trouble. */
export type ActiveAlerts = Map<string, Map<string, AlertToast>>

/** Takes away the trouble that this event ends; null when it ends none. */
function ending(event: EventView, troubles: ActiveAlerts): { id: string; left: AlertToast | null } | null {
  const begun = finishes.includes(event.type) ? toldBy(event)?.kind : ends[event.type]
  if (begun === undefined) {
    return null
  }
  const id = idOf(begun, event.cluster)
  const open = troubles.get(id)
  if (!open?.delete(markOf(begun, event))) {
    return null
  }
  const last = [...open.values()].at(-1)
  if (last) {
    return { id, left: { ...last, count: open.size } }
  }
  troubles.delete(id)
  return { id, left: null }
}

/** Which events need eyes. */
export function deriveAlertToasts(
  events: readonly EventView[],
  troubles: ActiveAlerts,
  nameOf: (cluster: string) => string,
  now: number,
): AlertToastChanges {
  const shown = new Map<string, AlertToast>()
  const over = new Set<string>()
  for (const event of events) {
    const ended = ending(event, troubles)
    if (ended?.left) {
      shown.set(ended.id, ended.left)
    } else if (ended) {
      shown.delete(ended.id)
      over.add(ended.id)
    }
    const told = toldBy(event)
    const severity = gravity(event, told, now)
    if (severity === null) {
      continue
    }
    const { summary: text, cluster, node } = event
    const type = told?.kind ?? event.type
    const id = idOf(type, cluster)
    const open = troubles.get(id) ?? new Map<string, AlertToast>()
    const mark = markOf(type, event)
    const about = [cluster === null ? null : nameOf(cluster), node].filter(Boolean).join(' · ')
    const alert = {
      id,
      severity,
      text,
      about,
      count: open.size + (open.has(mark) ? 0 : 1),
      href: hrefOf(event),
    }
    open.delete(mark)
    troubles.set(id, open.set(mark, alert))
    shown.set(id, alert)
  }
  if (troubles.size > KEPT) {
    troubles.clear()
  }
  return { shown: [...shown.values()], resolvedIds: [...over] }
}
