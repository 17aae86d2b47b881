import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Select } from '../../components/forms/Select.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { CameraView } from '../../contract/rest.gen.ts'
import { useOnEvent } from '../events/useOnEvent.ts'
import { type DetectionFilter, getDetections } from './api.ts'
import { DetectionCard } from './DetectionCard.tsx'
import { SIGNED_URL_CACHE_MS } from './useCameras.ts'

const ALL = ''
const OBJECT_OPTIONS = [
  [ALL, 'All objects'],
  ['person', 'People'],
  ['car', 'Cars'],
  ['dog', 'Dogs'],
  ['cat', 'Cats'],
  ['package', 'Packages'],
] as const

/** Detections, filtered by camera and object type. */
export function DetectionList({ cameras }: { readonly cameras: readonly CameraView[] }) {
  const [filter, setFilter] = useState<DetectionFilter>({ camera: null, label: null })
  const query = useInfiniteQuery({
    queryKey: ['detections', null, filter],
    queryFn: ({ pageParam }) => getDetections(filter, pageParam),
    initialPageParam: null as string | null,
    getNextPageParam: (page) => page.next,
    select: ({ pages }) => pages.flatMap((page) => page.items),
    gcTime: SIGNED_URL_CACHE_MS,
  })
  return (
    <section className="cameras-section" aria-label="Events">
      <div className="cameras-filters">
        <Select
          label="Camera"
          value={filter.camera ?? ALL}
          options={[[ALL, 'All cameras'], ...cameras.map(({ name, title }) => [name, title] as const)]}
          onChange={(camera) => setFilter({ ...filter, camera: camera || null })}
        />
        <Select
          label="Object"
          value={filter.label ?? ALL}
          options={OBJECT_OPTIONS}
          onChange={(label) => setFilter({ ...filter, label: label || null })}
        />
        <button
          type="button"
          className="btn"
          disabled={query.isFetching}
          onClick={() => void query.refetch()}
        >
          {query.isFetching ? 'Refreshing…' : 'Refresh'}
        </button>
      </div>
      <QueryBoundary subject="events" query={query} lines={8}>
        {(items) =>
          items.length === 0 ? (
            <p className="dim">No events</p>
          ) : (
            <ul className="snapshot-grid cameras-small" aria-label="Events, newest first">
              {items.map((item) => (
                <DetectionCard key={item.id} detection={item} cameras={cameras} />
              ))}
            </ul>
          )
        }
      </QueryBoundary>
      {query.hasNextPage && (
        <button
          type="button"
          className="btn"
          disabled={query.isFetching}
          onClick={() => void query.fetchNextPage()}
        >
          {query.isFetchingNextPage ? 'Loading…' : 'Load older events'}
        </button>
      )}
    </section>
  )
}

const MAX_RECENT_EVENTS = 8

export function CameraDetections({ camera }: { readonly camera: CameraView }) {
  const query = useQuery({
    queryKey: ['recentDetections', null, camera.name],
    queryFn: () => getDetections({ camera: camera.name, label: null }, null),
    gcTime: SIGNED_URL_CACHE_MS,
  })
  useOnEvent(null, ['camera.person', 'camera.face'], () => void query.refetch())
  return (
    <section className="cameras-section" aria-labelledby="recent-events">
      <h2 id="recent-events">Recent events</h2>
      <QueryBoundary subject="recent events" query={query} lines={3}>
        {({ items }) =>
          items.length === 0 ? (
            <p className="dim">No recent events</p>
          ) : (
            <ul className="snapshot-grid cameras-small" aria-labelledby="recent-events">
              {items.slice(0, MAX_RECENT_EVENTS).map((item) => (
                <DetectionCard key={item.id} detection={item} cameras={[camera]} />
              ))}
            </ul>
          )
        }
      </QueryBoundary>
    </section>
  )
}
