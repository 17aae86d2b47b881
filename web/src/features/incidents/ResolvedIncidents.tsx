import { useInfiniteQuery } from '@tanstack/react-query'
import { Panel } from '../../components/Panel.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import type { Incident } from '../../contract/rest.gen.ts'
import { formatDuration, formatTimestamp } from '../../lib/format.ts'
import { useOnEvent } from '../events/useOnEvent.ts'
import { getIncidents } from './api.ts'
import { incidentPath } from './incidentDisplay.ts'
import { ProblemRow } from './ProblemRow.tsx'

function describePeriod({ openedAt, resolvedAt }: Incident): string {
  const seconds = resolvedAt === null ? null : (Date.parse(resolvedAt) - Date.parse(openedAt)) / 1_000
  return `Opened ${formatTimestamp(openedAt)} · Resolved after ${formatDuration(seconds)}`
}

export function ResolvedIncidents({ cluster }: { readonly cluster: string }) {
  const resolved = useInfiniteQuery({
    queryKey: ['incidents', cluster, 'resolved'],
    queryFn: ({ pageParam }) => getIncidents(cluster, 'resolved', pageParam),
    initialPageParam: null as string | null,
    getNextPageParam: (page) => page.next,
    staleTime: 0,
  })
  useOnEvent(cluster, ['incident.resolved'], () => void resolved.refetch())
  return (
    <Panel title="Resolved incidents">
      <QueryBoundary subject="resolved incidents" query={resolved} lines={2}>
        {({ pages }) => {
          const incidents = pages.flatMap(({ items }) => items)
          if (incidents.length === 0) {
            return <p className="dim">No resolved incidents</p>
          }
          return (
            <ul>
              {incidents.map((incident) => (
                <ProblemRow
                  key={incident.id}
                  scope={cluster}
                  cluster={incident.cluster}
                  severity={incident.severity}
                  summary={incident.summary}
                  href={incidentPath(incident)}
                  meta={describePeriod(incident)}
                />
              ))}
            </ul>
          )
        }}
      </QueryBoundary>
      {resolved.hasNextPage && (
        <div className="inline">
          <button
            type="button"
            className="btn"
            disabled={resolved.isFetching}
            onClick={() => void resolved.fetchNextPage()}
          >
            {resolved.isFetchingNextPage ? 'Loading…' : 'Load older incidents'}
          </button>
        </div>
      )}
    </Panel>
  )
}
