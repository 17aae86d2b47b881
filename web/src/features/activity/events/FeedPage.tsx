import { useEffect, useRef, useState } from 'react'
import type { PageProps } from '../../../lib/pageDefinition.ts'
import type { EventView } from '../../../contract/hubs.gen.ts'
import { loadEvents } from './live.ts'
import { formatDate } from '../../../lib/format.ts'
import { onVisible } from '../../../lib/onVisible.ts'
import { type SeverityFilter, feedKey, removeFilteredFeed, type EventFilters } from './store.ts'
import { useEventFeed } from './useEventFeed.ts'
import { EventRow } from '../../../components/EventRow.tsx'
import { Loading, Notice } from '../../../components/Notice.tsx'
import { writeFiltersToUrl, readFiltersFromUrl } from './feedUrlFilters.ts'
import { FeedFilters } from './FeedFilters.tsx'
import './feed.css'

const severities: readonly { readonly value: SeverityFilter; readonly word: string }[] = [
  { value: null, word: 'Everything' },
  { value: 'warning', word: 'Warnings and worse' },
  { value: 'error', word: 'Errors and worse' },
  { value: 'critical', word: 'Critical only' },
]

const aboutOf = (event: EventView) =>
  [event.type, event.node, event.target, event.actor ?? event.source].filter(Boolean).join(' · ')

export default function FeedPage({ cluster }: PageProps) {
  const [{ severity, more }, setChosen] = useState(readFiltersFromUrl)
  const choose = (to: SeverityFilter, narrowed: EventFilters) => {
    setChosen({ severity: to, more: narrowed })
    writeFiltersToUrl(to, narrowed)
  }
  return (
    <div className="feed panel">
      <div className="feed-head">
        <h1>Events</h1>
        <fieldset className="feed-choice">
          <legend className="sr-only">Severity</legend>
          {severities.map(({ value, word }) => (
            <label key={word}>
              <input
                type="radio"
                name="severity"
                checked={severity === value}
                onChange={() => choose(value, more)}
              />
              <span>{word}</span>
            </label>
          ))}
        </fieldset>
      </div>
      <FeedFilters cluster={cluster} more={more} onChange={(narrowed) => choose(severity, narrowed)} />
      <List key={feedKey(cluster, severity, more)} cluster={cluster} severity={severity} more={more} />
    </div>
  )
}

interface ListProps {
  readonly cluster: string
  readonly severity: SeverityFilter
  readonly more: EventFilters
}

function List({ cluster, severity, more }: ListProps) {
  const feed = useEventFeed(cluster, severity, more)
  const end = useRef<HTMLDivElement>(null)
  const { items, next, status } = feed
  useEffect(() => {
    void loadEvents(cluster, severity, false, more)
    return () => removeFilteredFeed(feedKey(cluster, severity, more))
  }, [cluster, severity, more])
  useEffect(() => {
    if (next === null || status !== 'idle' || !end.current) {
      return
    }
    return onVisible(end.current, () => void loadEvents(cluster, severity, true, more))
  }, [cluster, severity, more, next, status])

  if (items.length === 0 && status === 'loading') {
    return <Loading subject="events" lines={9} />
  }
  const all = severity === null && Object.keys(more).length === 0
  if (items.length === 0 && status === 'idle') {
    return (
      <Notice title={all ? 'Nothing happened yet' : 'Nothing of this kind'}>
        <p>
          {all
            ? 'Changes of nodes, guests and storage appear here.'
            : 'As far back as the record goes, nothing that happened is like this.'}
        </p>
      </Notice>
    )
  }
  return (
    <>
      <ul aria-label="Events, newest first">
        {items.map((event, i) => (
          <EventRow
            key={event.id}
            timestamp={event.at}
            severity={event.severity}
            summary={event.summary}
            subject={more.allClusters ? `${event.cluster ?? 'Jarvis'} · ${aboutOf(event)}` : aboutOf(event)}
            showDate={i === 0 || formatDate(items[i - 1]?.at ?? '') !== formatDate(event.at)}
          />
        ))}
      </ul>
      <div ref={end} className="feed-end">
        {status === 'loading' && <Loading subject="older events" lines={3} />}
        {status === 'failed' && (
          <Notice title="The events could not be read" tone="bad">
            <p>{feed.error}</p>
            <button
              type="button"
              className="btn"
              onClick={() => void loadEvents(cluster, severity, items.length > 0, more)}
            >
              Try again
            </button>
          </Notice>
        )}
        {status === 'idle' && next === null && <p className="dim">The beginning of the record.</p>}
      </div>
    </>
  )
}
