import { useEffect, useRef } from 'react'
import type { EventView } from '../../contract/hubs.gen.ts'
import { useEventStore } from './store.ts'

/**
 * Calls `callback` after events whose type starts with one of `prefixes`, such as `incident.`.
 * `cluster` is a key, null for events that belong to no cluster, or empty for all events.
 */
export function useOnEvent(cluster: string | null, prefixes: readonly string[], callback: () => void): void {
  const latest = useRef({ prefixes, callback })
  latest.current = { prefixes, callback }
  useEffect(() => {
    const matches = (event: EventView) =>
      (cluster === '' || event.cluster === cluster) &&
      latest.current.prefixes.some((prefix) => event.type.startsWith(prefix))
    const handle = (events: readonly EventView[]) => {
      if (events.some(matches)) {
        latest.current.callback()
      }
    }
    handle(useEventStore.getState().latestEvents)
    // A selector would miss batches: React renders only the last of several synchronous updates.
    return useEventStore.subscribe(({ latestEvents }, previous) => {
      if (latestEvents !== previous.latestEvents) {
        handle(latestEvents)
      }
    })
  }, [cluster])
}
