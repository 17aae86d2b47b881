import { useInfiniteQuery } from '@tanstack/react-query'
import { useEffect, useMemo, useRef } from 'react'
import type { ActivityPage, ActivityRow } from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'
import type { SeverityFilter } from '../../events/store.ts'
import { useOnEvent } from '../../events/useOnEvent.ts'
import type { EventFilters } from './feedUrlFilters.ts'

/** A refresh reads every loaded page again, so it waits this long for each. */
const REFRESH_DELAY_MS = 500

function getActivity(
  cluster: string,
  severity: SeverityFilter,
  { kind, target, from, to, allClusters }: EventFilters,
  before: number | null,
): Promise<ActivityPage> {
  // A node matches all events on that node.
  const node = target?.startsWith('node/') ? target.slice('node/'.length) : null
  return api.get('/api/activity', {
    query: {
      limit: 200,
      ...(allClusters ? {} : { cluster, general: true }),
      severity,
      before,
      type: kind ?? null,
      node,
      target: node === null ? (target ?? null) : null,
      from: from ?? null,
      to: to ?? null,
    },
  })
}

/** A row whose events span two pages is on both. */
function mergePages(pages: readonly ActivityPage[]): readonly ActivityRow[] {
  const byId = new Map<string, ActivityRow>()
  for (const row of pages.flatMap(({ items }) => items)) {
    const newer = byId.get(row.id)
    byId.set(row.id, {
      ...row,
      note: newer?.note ?? row.note,
      events: [...row.events, ...(newer?.events ?? [])],
    })
  }
  return [...byId.values()].sort((left, right) => Date.parse(right.at) - Date.parse(left.at))
}

/** The rows of the Activity page, newest first. They follow new events. */
export function useActivity(cluster: string, severity: SeverityFilter, filters: EventFilters) {
  const query = useInfiniteQuery({
    queryKey: ['activity', cluster, severity, filters],
    queryFn: ({ pageParam }) => getActivity(cluster, severity, filters, pageParam),
    initialPageParam: null as number | null,
    getNextPageParam: (page) => page.next,
    gcTime: 0,
  })
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  useOnEvent('', [''], () => {
    timer.current ??= setTimeout(
      async () => {
        // This joins a request in flight, whose response can be older than the event.
        if (query.isFetching) {
          await query.refetch({ cancelRefetch: false })
        }
        timer.current = undefined
        await query.refetch({ cancelRefetch: false })
      },
      REFRESH_DELAY_MS * (query.data?.pages.length ?? 1),
    )
  })
  useEffect(
    () => () => {
      clearTimeout(timer.current)
      timer.current = undefined
    },
    [],
  )
  const rows = useMemo(() => mergePages(query.data?.pages ?? []), [query.data])
  return { query, rows }
}
