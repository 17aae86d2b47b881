import {
  EMPTY_FEED,
  type EventFeed,
  type EventFilters,
  feedKey,
  type SeverityFilter,
  useEventStore,
} from './store.ts'

export const useEventFeed = (cluster: string, severity: SeverityFilter, filters?: EventFilters): EventFeed =>
  useEventStore((state) => state.feeds[feedKey(cluster, severity, filters)] ?? EMPTY_FEED)
