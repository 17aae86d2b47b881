import { useEffect, useRef } from 'react'
import type { EventView } from '../../../contract/hubs.gen.ts'
import { useEventStore } from './store.ts'

/** Calls back when something of these kinds has happened in a cluster, or in none, named as types of events begin: `incident.`. */
export function useOnEvent(cluster: string | null, kinds: readonly string[], then: () => void): void {
  const latest = useRef({ kinds, then })
  latest.current = { kinds, then }
  useEffect(() => {
    const hear = (fresh: readonly EventView[]) => {
      const { kinds: wanted, then: tell } = latest.current
      const mine = fresh.some(
        (event) => event.cluster === cluster && wanted.some((kind) => event.type.startsWith(kind)),
      )
      if (mine) {
        tell()
      }
    }
    hear(useEventStore.getState().latestEvents)
    // Told by the store itself: of several that come at once a render would see the last alone.
    return useEventStore.subscribe(({ latestEvents: fresh }, before) => {
      if (fresh !== before.latestEvents) {
        hear(fresh)
      }
    })
  }, [cluster])
}
