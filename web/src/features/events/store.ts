import type { EventView, Severity } from '../../contract/hubs.gen.ts'
import { createStore } from '../../lib/createStore.ts'

export interface EventFeed {
  /** Newest first. */
  readonly items: readonly EventView[]
  /** The cursor of the next older page, or null after the last page. */
  readonly next: number | null
  readonly status: 'idle' | 'loading' | 'failed'
  readonly error: string | null
}

export const useEventStore = createStore<{
  readonly feeds: Readonly<Record<string, EventFeed>>
  /** No event up to this id was missed, in any cluster. A reconnect catches up from here. */
  readonly lastId: number | null
  /** The most recent batch of live events. */
  readonly latestEvents: readonly EventView[]
}>('events', () => ({ feeds: {}, lastId: null, latestEvents: [] }))

export const MAX_FEED_EVENTS = 5_000
const EMPTY_FEED: EventFeed = { items: [], next: null, status: 'loading', error: null }

/** The minimum severity, or null for all events. */
export type SeverityFilter = Severity | null

export const feedKey = (cluster: string, severity: SeverityFilter): string =>
  `${severity ?? 'all'} ${encodeURIComponent(cluster)}`

const SEVERITY_RANKS: Readonly<Record<Severity, number>> = { info: 0, warning: 1, error: 2, critical: 3 }

/** Events without a cluster, such as sign-ins, match every cluster's feed. */
function eventMatchesFeed(event: EventView, key: string): boolean {
  const [severity, cluster] = key.split(' ')
  if (event.cluster !== null && encodeURIComponent(event.cluster) !== cluster) {
    return false
  }
  return severity === 'all' || SEVERITY_RANKS[event.severity] >= SEVERITY_RANKS[severity as Severity]
}

export function mergeEvents(first: readonly EventView[], second: readonly EventView[]): readonly EventView[] {
  const byId = new Map([...first, ...second].map((event) => [event.id, event]))
  return [...byId.values()].sort((a, b) => b.id - a.id).slice(0, MAX_FEED_EVENTS)
}

/** `contiguous` means that no event is missing between the previous batch and this one. */
export function addEvents(events: readonly EventView[], contiguous = true): void {
  useEventStore.setState(({ feeds, lastId }) => {
    const next: Record<string, EventFeed> = { ...feeds }
    for (const [key, feed] of Object.entries(feeds)) {
      const matching = events.filter((event) => eventMatchesFeed(event, key))
      if (matching.length === 0) {
        continue
      }
      const items = mergeEvents(matching, feed.items)
      // If old events were evicted, the next page starts after the oldest remaining one.
      next[key] = {
        ...feed,
        items,
        next: items.length < MAX_FEED_EVENTS ? feed.next : (items.at(-1)?.id ?? null),
      }
    }
    return {
      feeds: next,
      // After a gap, the catch-up delivers these events again.
      latestEvents: contiguous ? events.filter((event) => event.id > (lastId ?? 0)) : [],
      lastId: contiguous
        ? events.reduce<number | null>((id, event) => Math.max(id ?? 0, event.id), lastId)
        : lastId,
    }
  })
}

export const updateFeed = (key: string, change: (old: EventFeed) => EventFeed): void =>
  useEventStore.setState(({ feeds }) => ({ feeds: { ...feeds, [key]: change(feeds[key] ?? EMPTY_FEED) } }))
