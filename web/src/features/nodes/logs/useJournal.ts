import { useQuery } from '@tanstack/react-query'
import type { JournalLine, JournalPage } from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'

const TIMEOUT_MS = 60_000
const FOLLOW_INTERVAL_MS = 2_000
/** Without a cursor, the node reads the unit's whole log each time. */
const RELOAD_INTERVAL_MS = 5_000
/** After a longer pause, the lines since the cursor could be any number, so the latest ones are read instead. */
const MAX_CURSOR_AGE_MS = 60_000
export const MAX_LINES = 2_000

export interface JournalFilters {
  readonly search?: string | undefined
  readonly unit?: string | undefined
  readonly priority?: string | undefined
  readonly depth?: number | undefined
}

export interface Journal extends Omit<JournalPage, 'lines'> {
  readonly lines: readonly (JournalLine & { readonly id: number })[]
  readonly readAt: number
}

/** Adds a page to the lines before it. A page that reached a limit may have left a gap, so it replaces them. */
export function appendPage(previous: Journal | undefined, page: JournalPage, readAt: number): Journal {
  const kept = page.hasOlder ? undefined : previous
  const firstId = (kept?.lines.at(-1)?.id ?? -1) + 1
  const lines = [
    ...(kept?.lines ?? []),
    ...page.lines.map((line, index) => ({ ...line, id: firstId + index })),
  ]
  return {
    ...page,
    lines: lines.slice(-MAX_LINES),
    searched: (kept?.searched ?? 0) + page.searched,
    hasOlder: page.hasOlder || kept?.hasOlder === true || lines.length > MAX_LINES,
    readAt,
  }
}

export function useJournal(cluster: string, node: string, filters: JournalFilters, follow: boolean) {
  return useQuery({
    queryKey: ['journal', cluster, node, filters],
    queryFn: async ({ client, queryKey }) => {
      const cached = client.getQueryData<Journal>(queryKey)
      const previous = cached?.cursor && Date.now() - cached.readAt < MAX_CURSOR_AGE_MS ? cached : undefined
      const query = Object.entries({ ...filters, after: previous?.cursor }).filter(([, value]) => value)
      const page = await api.get('/api/clusters/{key}/nodes/{node}/journal', {
        path: { key: cluster, node },
        query: Object.fromEntries(query),
        timeoutMs: TIMEOUT_MS,
      })
      return appendPage(previous, page, Date.now())
    },
    refetchInterval: ({ state }) =>
      follow && (state.data?.cursor && !state.error ? FOLLOW_INTERVAL_MS : RELOAD_INTERVAL_MS),
    refetchIntervalInBackground: false,
    refetchOnWindowFocus: follow && 'always',
    gcTime: 0,
    meta: { keepAfterAction: true },
  })
}
