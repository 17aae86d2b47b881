import { type EventFeed, type SeverityFilter, feedKey, type EventFilters, EMPTY_FEED, useEventStore } from './store.ts'

export const useEventFeed = (cluster: string, severity: SeverityFilter, more?: EventFilters): EventFeed =>
  useEventStore((state) => state.feeds[feedKey(cluster, severity, more)] ?? EMPTY_FEED)
