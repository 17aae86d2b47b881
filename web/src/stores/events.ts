import { create } from 'zustand'
import type { EventView, Severity } from '../contract/hubs.gen.ts'

export interface Feed {
  /** Newest first. */
  readonly items: readonly EventView[]
  /** Where the next older page begins; null at the end of history. */
  readonly next: number | null
  readonly status: 'idle' | 'loading' | 'failed'
  readonly problem: string | null
}

/** Up to `lastId` nothing was missed here, in any cluster: from there a reconnect catches up. */
export const useEvents = create<{
  readonly feeds: Readonly<Record<string, Feed>>
  readonly lastId: number | null
  /** What came last by itself, as opposed to what was asked for. */
  readonly fresh: readonly EventView[]
}>(() => ({ feeds: {}, lastId: null, fresh: [] }))

export const KEPT = 5_000
export const noFeed: Feed = { items: [], next: null, status: 'loading', problem: null }

/** This severity and worse; null for all. */
export type Filter = Severity | null

/** What else is asked of events; what is left out matches all. */
export interface Narrowing {
  /** How their type begins, as `guest`. */
  readonly kind?: string
  /** `guest/104`; of a node all that happens on it. */
  readonly target?: string
  readonly from?: string
  readonly to?: string
  /** Of all clusters. */
  readonly everywhere?: true
}

export const feedKey = (cluster: string, severity: Filter, more: Narrowing = {}): string =>
  [
    severity ?? 'all',
    encodeURIComponent(cluster),
    ...(Object.keys(more).length > 0 ? [encodeURIComponent(JSON.stringify(more))] : []),
  ].join(' ')

export const nodeIn = (target: string | undefined): string | null =>
  target?.startsWith('node/') ? target.slice('node/'.length) : null

function isWithin(event: EventView, { kind, target, from, to }: Narrowing): boolean {
  const [at, node] = [Date.parse(event.at), nodeIn(target)]
  return (
    (!kind || event.type === kind || event.type.startsWith(`${kind}.`)) &&
    (!target || (node === null ? event.target === target : event.node === node)) &&
    !(from && at < Date.parse(from)) &&
    !(to && at > Date.parse(to))
  )
}

const ranks: Readonly<Record<Severity, number>> = { info: 0, warning: 1, error: 2, critical: 3 }

/** What belongs to no cluster, such as a sign-in, belongs to every feed. */
export function belongs(event: EventView, key: string): boolean {
  const [severity, cluster, narrowed] = key.split(' ', 3)
  const more: Narrowing = narrowed ? JSON.parse(decodeURIComponent(narrowed)) : {}
  if (!more.everywhere && event.cluster !== null && encodeURIComponent(event.cluster) !== cluster) {
    return false
  }
  if (narrowed && !isWithin(event, more)) {
    return false
  }
  return severity === 'all' || ranks[event.severity] >= ranks[severity as Severity]
}

export function join(one: readonly EventView[], other: readonly EventView[]): readonly EventView[] {
  const byId = new Map([...one, ...other].map((event) => [event.id, event]))
  return [...byId.values()].sort((a, b) => b.id - a.id).slice(0, KEPT)
}

/** `whole` says that nothing lies between these and what came before. */
export function happened(events: readonly EventView[], whole = true): void {
  useEvents.setState(({ feeds, lastId }) => {
    const next: Record<string, Feed> = { ...feeds }
    for (const [key, feed] of Object.entries(feeds)) {
      const mine = events.filter((event) => belongs(event, key))
      if (mine.length === 0) {
        continue
      }
      const items = join(mine, feed.items)
      // Where the oldest made room, the next older page begins at what is left.
      next[key] = { ...feed, items, next: items.length < KEPT ? feed.next : (items.at(-1)?.id ?? null) }
    }
    return {
      feeds: next,
      // With a gap before them, the catch-up brings them again.
      fresh: whole ? events.filter((event) => event.id > (lastId ?? 0)) : [],
      lastId: whole
        ? events.reduce<number | null>((id, event) => Math.max(id ?? 0, event.id), lastId)
        : lastId,
    }
  })
}

/** Lets go of what was narrowed to a kind, a target or a time once nobody looks at it. */
export const forgetNarrowed = (key: string): void => {
  if (key.split(' ').length < 3) {
    return
  }
  useEvents.setState(({ feeds }) => {
    const { [key]: _, ...others } = feeds
    return { feeds: others }
  })
}

export const setFeed = (key: string, change: (old: Feed) => Feed): void =>
  useEvents.setState(({ feeds }) => ({ feeds: { ...feeds, [key]: change(feeds[key] ?? noFeed) } }))
