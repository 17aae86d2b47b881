import { getEvents as fetchEvents } from './api.ts'
import type { EventsClient, EventsHub, EventView } from '../../../contract/hubs.gen.ts'
import { sleep } from '../../../lib/sleep.ts'
import { getSessionEpoch } from '../../../lib/sessionEpoch.ts'
import {
  type SeverityFilter,
  feedKey,
  addEvents,
  mergeEvents,
  MAX_FEED_EVENTS,
  type EventFilters,
  nodeNameFromTarget,
  updateFeed,
  useEventStore,
} from './store.ts'
import { useConnectionStore } from '../../../lib/connectionStore.ts'
import { createHubClient } from '../../../lib/realtime.ts'

const PAUSE = 3_000
/** What follows within so many milliseconds is taken together: each taking has the page drawn anew. */
const BURST = 50

export async function subscribeToEvents(
  signal: AbortSignal,
  ready: (refused: boolean) => Promise<boolean>,
): Promise<void> {
  const hub = createHubClient<EventsHub, EventsClient>('/hubs/events')
  let catching = false
  const catchUp = async () => {
    if (catching) {
      return
    }
    catching = true
    try {
      for (let id = useEventStore.getState().lastId; id !== null && !signal.aborted; ) {
        const { events, more } = await hub.invoke('Since', id)
        if (events.length > 0) {
          addEvents(events)
        } else if (more) {
          await sleep(PAUSE, signal)
        }
        id = more ? useEventStore.getState().lastId : null
      }
    } finally {
      catching = false
    }
  }
  // The connection may be gone again; the next one catches up from the same place.
  const caughtUp = () =>
    void catchUp().catch(() => sleep(PAUSE, signal).then(() => signal.aborted || caughtUp()))

  let burst: EventView[] = []
  let resting = false
  const take = () => {
    const events = burst
    burst = []
    resting = events.length > 0 && !signal.aborted
    if (!resting) {
      return
    }
    setTimeout(take, BURST)
    let last = useEventStore.getState().lastId
    const whole = events.every(({ id }) => {
      const follows = last === null || id <= last + 1
      last = Math.max(last ?? 0, id)
      return follows
    })
    addEvents(events, whole)
    if (!whole) {
      caughtUp()
    }
  }
  hub.on('Happened', (event) => {
    burst.push(event)
    // A page that nobody sees draws nothing, and its timers are late.
    if (!resting || document.hidden) {
      take()
    }
  })
  hub.on('Failed', (_code, message) => useConnectionStore.setState({ error: message }))
  await hub.keepConnected(signal, { beforeConnect: ready, onConnected: caughtUp, onDisconnected: () => {} })
}

function asked({ kind, target, from, to }: EventFilters) {
  const node = nodeNameFromTarget(target)
  return {
    type: kind ?? null,
    node,
    target: node === null ? (target ?? null) : null,
    from: from ?? null,
    to: to ?? null,
  }
}

/** Loads the newest page, or with what is there already the next older one. */
export async function loadEvents(
  cluster: string,
  severity: SeverityFilter,
  older: boolean,
  more: EventFilters = {},
): Promise<void> {
  const key = feedKey(cluster, severity, more)
  const old = useEventStore.getState().feeds[key]
  if (old?.status === 'loading' || (older && !old?.next)) {
    return
  }
  const before = older ? (old?.next ?? null) : null
  const asker = getSessionEpoch()
  updateFeed(key, (feed) => ({ ...feed, status: 'loading', error: null }))
  try {
    const page = await fetchEvents(more.allClusters ? null : cluster, severity, before, asked(more))
    if (getSessionEpoch() !== asker) {
      return
    }
    updateFeed(key, (feed) => {
      const items = mergeEvents(feed.items, page.items)
      return { ...feed, items, next: items.length < MAX_FEED_EVENTS ? page.next : null, status: 'idle' }
    })
    useEventStore.setState(({ lastId }) => ({ lastId: lastId ?? page.newest }))
  } catch (problem) {
    if (getSessionEpoch() !== asker) {
      return
    }
    const words = problem instanceof Error ? problem.message : 'The events could not be read'
    updateFeed(key, (feed) => ({ ...feed, status: 'failed', error: words }))
  }
}
