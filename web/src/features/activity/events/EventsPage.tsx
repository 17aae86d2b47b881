import { useLocation } from '@tanstack/react-router'
import { useEffect, useMemo, useRef } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { Loading, Notice } from '../../../components/status/Notice.tsx'
import { describeError } from '../../../lib/api/errors.ts'
import { onVisible } from '../../../lib/async/onVisible.ts'
import type { PageProps } from '../../../lib/routing/pageProps.ts'
import { useClusterStore } from '../../clusters/store.ts'
import type { SeverityFilter } from '../../events/store.ts'
import { ActivityPage } from '../ActivityPage.tsx'
import { ActivityItem } from './ActivityItem.tsx'
import { EventToolbar } from './EventToolbar.tsx'
import { type EventFilters, readFiltersFromUrl } from './feedUrlFilters.ts'
import { startsNewDay } from './startsNewDay.ts'
import { useActivity } from './useActivity.ts'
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

/** Returns undefined if there is only one cluster. */
function getClusterName(key: string | null | undefined): string | undefined {
  const { clusters } = useClusterStore.getState()
  return key && Object.keys(clusters).length > 1 ? (clusters[key]?.header.name ?? key) : undefined
}

function EventList({ cluster, severity, filters }: ListProps) {
  const { query, rows } = useActivity(cluster, severity, filters)
  const { isPending, isFetching, isFetchingNextPage, hasNextPage, error, fetchNextPage } = query
  const listEnd = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (!hasNextPage || isFetching || error || !listEnd.current) {
      return
    }
    return onVisible(listEnd.current, () => void fetchNextPage())
  }, [hasNextPage, isFetching, error, fetchNextPage])

  if (isPending) {
    return <Loading subject="events" lines={9} />
  }
  if (rows.length === 0 && !hasNextPage && !error) {
    const isFiltered = severity !== null || Object.keys(filters).some((name) => name !== 'allClusters')
    return isFiltered ? (
      <EmptyState title="No matching events" />
    ) : (
      <EmptyState title="No events">Starts, stops, backups and alerts appear here as they happen.</EmptyState>
    )
  }
  return (
    <>
      <ul className="event-list" aria-label="Events, newest first">
        {rows.map((row, index) => (
          <ActivityItem
            key={row.id}
            row={row}
            showDate={startsNewDay(rows, index)}
            clusterName={filters.allClusters ? getClusterName(row.cluster) : undefined}
          />
        ))}
      </ul>
      <div ref={listEnd} className="event-list-end">
        {isFetchingNextPage && <Loading subject="older events" lines={3} />}
        {error && (
          <Notice title="Cannot load events" tone="bad">
            <p>{describeError(error).message}</p>
            <button type="button" className="btn" onClick={() => void query.refetch()}>
              Retry
            </button>
          </Notice>
        )}
        {!error && !hasNextPage && <p className="dim">No older events</p>}
      </div>
    </>
  )
}
