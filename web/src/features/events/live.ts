import type { EventsClient, EventsHub, EventView } from '../../contract/hubs.gen.ts'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { createHubClient } from '../../lib/api/realtime.ts'
import { sleep } from '../../lib/async/sleep.ts'
import { getSessionEpoch } from '../../lib/auth/sessionEpoch.ts'
import { isScopedUser } from '../auth/store.ts'
import { getEvents } from './api.ts'
import {
  addEvents,
  feedKey,
  MAX_FEED_EVENTS,
  mergeEvents,
  type SeverityFilter,
  updateFeed,
  useEventStore,
} from './store.ts'

const RETRY_DELAY_MS = 3_000
/** Events that arrive within this window are added together, because each store update renders the page. */
const BATCH_WINDOW_MS = 50

export async function subscribeToEvents(
  signal: AbortSignal,
  beforeConnect: (unauthorized: boolean) => Promise<boolean>,
): Promise<void> {
  const hub = createHubClient<EventsHub, EventsClient>('/hubs/events')
  let isCatchingUp = false
  const catchUp = async () => {
    if (isCatchingUp) {
      return
    }
    isCatchingUp = true
    try {
      for (let id = useEventStore.getState().lastId; id !== null && !signal.aborted; ) {
        const { events, more } = await hub.invoke('Since', id)
        if (events.length > 0) {
          addEvents(events)
        } else if (more) {
          await sleep(RETRY_DELAY_MS, signal)
        }
        id = more ? useEventStore.getState().lastId : null
      }
    } finally {
      isCatchingUp = false
    }
  }
  // The connection can drop during a catch-up. The retry starts from the same event id.
  const startCatchUp = () =>
    void catchUp().catch(() => sleep(RETRY_DELAY_MS, signal).then(() => signal.aborted || startCatchUp()))

  let pending: EventView[] = []
  let isBatching = false
  const flush = () => {
    const events = pending
    pending = []
    isBatching = events.length > 0 && !signal.aborted
    if (!isBatching) {
      return
    }
    setTimeout(flush, BATCH_WINDOW_MS)
    let last = useEventStore.getState().lastId
    // A user with a scope receives only some events, so a gap in the ids does not mean that one was lost.
    const expectsGaps = isScopedUser() && !isCatchingUp
    const contiguous = events.every(({ id }) => {
      const follows = last === null || expectsGaps || id <= last + 1
      last = Math.max(last ?? 0, id)
      return follows
    })
    addEvents(events, contiguous)
    if (!contiguous) {
      startCatchUp()
    }
  }
  hub.on('Happened', (event) => {
    pending.push(event)
    // A hidden page does not render and its timers are throttled, so batching would only delay events.
    if (!isBatching || document.hidden) {
      flush()
    }
  })
  hub.on('Failed', (_code, message) => useConnectionStore.setState({ error: message }))
  await hub.maintainConnection(signal, { beforeConnect, onConnected: startCatchUp, onDisconnected: () => {} })
}

/** Loads the newest page, or the next older page if `older` is true. */
export async function loadEvents(cluster: string, severity: SeverityFilter, older: boolean): Promise<void> {
  const key = feedKey(cluster, severity)
  const existing = useEventStore.getState().feeds[key]
  if (existing?.status === 'loading' || (older && !existing?.next)) {
    return
  }
  const before = older ? (existing?.next ?? null) : null
  const epoch = getSessionEpoch()
  updateFeed(key, (feed) => ({ ...feed, status: 'loading', error: null }))
  try {
    const page = await getEvents(cluster, severity, before)
    if (getSessionEpoch() !== epoch) {
      return
    }
    updateFeed(key, (feed) => {
      const items = mergeEvents(feed.items, page.items)
      return { ...feed, items, next: items.length < MAX_FEED_EVENTS ? page.next : null, status: 'idle' }
    })
    useEventStore.setState(({ lastId }) => ({ lastId: lastId ?? page.newest }))
  } catch (error) {
    if (getSessionEpoch() !== epoch) {
      return
    }
    const message = error instanceof Error ? error.message : 'An unexpected error occurred.'
    updateFeed(key, (feed) => ({ ...feed, status: 'failed', error: message }))
  }
}
