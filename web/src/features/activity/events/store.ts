import { create } from 'zustand'
import type { EventView, Severity } from '../../../contract/hubs.gen.ts'

export interface EventFeed {
  /** Newest first. */
  readonly items: readonly EventView[]
  /** Where the next older page begins; null at the end of history. */
  readonly next: number | null
  readonly status: 'idle' | 'loading' | 'failed'
  readonly error: string | null
}

/** Up to `lastId` nothing was missed here, in any cluster: from there a reconnect catches up. */
export const useEventStore = create<{
  readonly feeds: Readonly<Record<string, EventFeed>>
  readonly lastId: number | null
  /** What came last by itself, as opposed to what was asked for. */
  readonly latestEvents: readonly EventView[]
}>(() => ({ feeds: {}, lastId: null, latestEvents: [] }))

export const MAX_FEED_EVENTS = 5_000
export const EMPTY_FEED: EventFeed = { items: [], next: null, status: 'loading', error: null }

/** This severity and worse; null for all. */
export type SeverityFilter = Severity | null

/** What else is asked of events; what is left out matches all. */
export interface EventFilters {
  /** How their type begins, as `guest`. */
  readonly kind?: string
  /** `guest/104`; of a node all that happens on it. */
  readonly target?: string
  readonly from?: string
  readonly to?: string
  /** Of all clusters. */
  readonly allClusters?: true
}

export const feedKey = (cluster: string, severity: SeverityFilter, more: EventFilters = {}): string =>
  [
    severity ?? 'all',
    encodeURIComponent(cluster),
    ...(Object.keys(more).length > 0 ? [encodeURIComponent(JSON.stringify(more))] : []),
  ].join(' ')

export const nodeNameFromTarget = (target: string | undefined): string | null =>
  target?.startsWith('node/') ? target.slice('node/'.length) : null

function isWithin(event: EventView, { kind, target, from, to }: EventFilters): boolean {
  const [at, node] = [Date.parse(event.at), nodeNameFromTarget(target)]
  return (
    (!kind || event.type === kind || event.type.startsWith(`${kind}.`)) &&
    (!target || (node === null ? event.target === target : event.node === node)) &&
    !(from && at < Date.parse(from)) &&
    !(to && at > Date.parse(to))
  )
}

const ranks: Readonly<Record<Severity, number>> = { info: 0, warning: 1, error: 2, critical: 3 }

/** What belongs to no cluster, such as a sign-in, belongs to every feed. */
export function eventMatchesFeed(event: EventView, key: string): boolean {
  const [severity, cluster, narrowed] = key.split(' ', 3)
  const more: EventFilters = narrowed ? JSON.parse(decodeURIComponent(narrowed)) : {}
  if (!more.allClusters && event.cluster !== null && encodeURIComponent(event.cluster) !== cluster) {
    return false
  }
  if (narrowed && !isWithin(event, more)) {
    return false
  }
  return severity === 'all' || ranks[event.severity] >= ranks[severity as Severity]
}

export function mergeEvents(one: readonly EventView[], other: readonly EventView[]): readonly EventView[] {
  const byId = new Map([...one, ...other].map((event) => [event.id, event]))
  return [...byId.values()].sort((a, b) => b.id - a.id).slice(0, MAX_FEED_EVENTS)
}

/** `whole` says that nothing lies between these and what came before. */
export function addEvents(events: readonly EventView[], whole = true): void {
  useEventStore.setState(({ feeds, lastId }) => {
    const next: Record<string, EventFeed> = { ...feeds }
    for (const [key, feed] of Object.entries(feeds)) {
      const mine = events.filter((event) => eventMatchesFeed(event, key))
      if (mine.length === 0) {
        continue
      }
      const items = mergeEvents(mine, feed.items)
      // Where the oldest made room, the next older page begins at what is left.
      next[key] = { ...feed, items, next: items.length < MAX_FEED_EVENTS ? feed.next : (items.at(-1)?.id ?? null) }
    }
    return {
      feeds: next,
      // With a gap before them, the catch-up brings them again.
      latestEvents: whole ? events.filter((event) => event.id > (lastId ?? 0)) : [],
      lastId: whole
        ? events.reduce<number | null>((id, event) => Math.max(id ?? 0, event.id), lastId)
        : lastId,
    }
  })
}

/** Lets go of what was narrowed to a kind, a target or a time once nobody looks at it. */
export const removeFilteredFeed = (key: string): void => {
  if (key.split(' ').length < 3) {
    return
  }
  useEventStore.setState(({ feeds }) => {
    const { [key]: _, ...others } = feeds
    return { feeds: others }
  })
}

export const updateFeed = (key: string, change: (old: EventFeed) => EventFeed): void =>
  useEventStore.setState(({ feeds }) => ({ feeds: { ...feeds, [key]: change(feeds[key] ?? EMPTY_FEED) } }))
