import { useLocation } from '@tanstack/react-router'
import { useEffect, useMemo, useRef } from 'react'
import { EmptyState } from '../../../components/EmptyState.tsx'
import { EventRow } from '../../../components/EventRow.tsx'
import { Loading, Notice } from '../../../components/Notice.tsx'
import { Panel } from '../../../components/Panel.tsx'
import type { EventView } from '../../../contract/hubs.gen.ts'
import { onVisible } from '../../../lib/onVisible.ts'
import type { PageProps } from '../../../lib/pageProps.ts'
import { loadEvents } from '../../events/live.ts'
import { startsNewDay } from '../../events/startsNewDay.ts'
import { type EventFilters, feedKey, removeFilteredFeed, type SeverityFilter } from '../../events/store.ts'
import { useEventFeed } from '../../events/useEventFeed.ts'
import { ActivityPage } from '../ActivityPage.tsx'
import { EventToolbar } from './EventToolbar.tsx'
import { readFiltersFromUrl } from './feedUrlFilters.ts'
import { hideDuplicateAlerts } from './hideDuplicateAlerts.ts'
import './events.css'

export default function EventsPage({ cluster }: PageProps) {
  const search = useLocation({ select: (location) => location.searchStr })
  const selection = useMemo(() => {
    const { severity, more } = readFiltersFromUrl(search)
    const filters: EventFilters = cluster === '' ? { ...more, allClusters: true } : more
    return { cluster, severity, filters }
  }, [cluster, search])
  return (
    <ActivityPage cluster={cluster} tab="Events">
      <EventToolbar key={cluster} {...selection} />
      <Panel title="Events" flush>
        <EventList {...selection} />
      </Panel>
    </ActivityPage>
  )
}

interface ListProps {
  readonly cluster: string
  readonly severity: SeverityFilter
  readonly filters: EventFilters
}

const describeSource = (event: EventView, showCluster: boolean) =>
  [
    showCluster && (event.cluster ?? 'Jarvis'),
    event.type,
    event.node,
    event.target,
    event.actor ?? event.source,
  ]
    .filter(Boolean)
    .join(' · ')

function EventList({ cluster, severity, filters }: ListProps) {
  const { items: events, next, status, error } = useEventFeed(cluster, severity, filters)
  const items = useMemo(() => hideDuplicateAlerts(events), [events])
  const listEnd = useRef<HTMLDivElement>(null)
  useEffect(() => {
    void loadEvents(cluster, severity, false, filters)
    return () => removeFilteredFeed(feedKey(cluster, severity, filters))
  }, [cluster, severity, filters])
  useEffect(() => {
    if (next === null || status !== 'idle' || !listEnd.current) {
      return
    }
    return onVisible(listEnd.current, () => void loadEvents(cluster, severity, true, filters))
  }, [cluster, severity, filters, next, status])

  if (items.length === 0 && status === 'loading') {
    return <Loading subject="events" lines={9} />
  }
  if (items.length === 0 && status === 'idle') {
    const isFiltered = severity !== null || Object.keys(filters).some((name) => name !== 'allClusters')
    return <EmptyState title={isFiltered ? 'No matching events' : 'No events'} />
  }
  return (
    <>
      <ul className="event-list" aria-label="Events, newest first">
        {items.map((event, index) => (
          <EventRow
            key={event.id}
            timestamp={event.at}
            severity={event.severity}
            summary={event.summary}
            subject={describeSource(event, filters.allClusters === true)}
            showDate={startsNewDay(items, index)}
          />
        ))}
      </ul>
      <div ref={listEnd} className="event-list-end">
        {status === 'loading' && <Loading subject="older events" lines={3} />}
        {status === 'failed' && (
          <Notice title="Cannot load events" tone="bad">
            <p>{error}</p>
            <button
              type="button"
              className="btn"
              onClick={() => void loadEvents(cluster, severity, items.length > 0, filters)}
            >
              Retry
            </button>
          </Notice>
        )}
        {status === 'idle' && next === null && <p className="dim">No older events</p>}
      </div>
    </>
  )
}
