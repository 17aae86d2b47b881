import { useEffect } from 'react'
import { loadEvents } from '../activity/events/live.ts'
import { formatDate } from '../../lib/format.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { useCluster } from '../clusters/store.ts'
import { useEventFeed } from '../activity/events/useEventFeed.ts'
import { EventRow } from '../../components/EventRow.tsx'
import { Loading, Notice } from '../../components/Notice.tsx'
import './recent-events-panel.css'

const SHOWN = 40

export default function RecentEventsPanel() {
  const key = useCluster((cluster) => cluster.key)
  return key === null ? <Loading subject="events" /> : <List key={key} cluster={key} />
}

function List({ cluster }: { cluster: string }) {
  const feed = useEventFeed(cluster, null)
  useEffect(() => void loadEvents(cluster, null, false), [cluster])
  if (feed.items.length === 0 && feed.status === 'loading') {
    return <Loading subject="events" />
  }
  if (feed.items.length === 0 && feed.status === 'failed') {
    return (
      <Notice title="No memory to show" tone="bad">
        <p>{feed.error}</p>
        <button type="button" className="btn" onClick={() => void loadEvents(cluster, null, false)}>
          Try again
        </button>
      </Notice>
    )
  }
  if (feed.items.length === 0) {
    return (
      <Notice title="Nothing happened yet">
        <p>Changes of nodes, guests and storage appear here.</p>
      </Notice>
    )
  }
  return (
    <>
      <ul aria-label="Latest events">
        {feed.items.slice(0, SHOWN).map((event, i, all) => (
          <EventRow
            key={event.id}
            // Only what is not of today needs its day said.
            showDate={formatDate(event.at) !== formatDate(all[i - 1]?.at ?? Date.now())}
            timestamp={event.at}
            severity={event.severity}
            summary={event.summary}
            subject={event.node ?? event.source}
          />
        ))}
      </ul>
      <a className="btn btn-bare all-events" href={buildPath('c', cluster, 'feed')}>
        All events
      </a>
    </>
  )
}
