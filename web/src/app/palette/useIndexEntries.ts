import { useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import type { Cluster } from '../../features/clusters/clusterState.ts'
import { useDebouncedValue } from '../../hooks/useDebouncedValue.ts'
import { api } from '../../lib/api/request.ts'
import { createIndexEntries, createIndexQuery } from './indexEntries.ts'
import type { PaletteEntry } from './paletteEntry.ts'

const DEBOUNCE_MS = 150
const MIN_QUERY_LENGTH = 2
const MAX_RESULTS = 8

export interface IndexSearch {
  readonly entries: readonly PaletteEntry[]
  readonly status: 'searching' | 'done' | 'failed'
}

/** Searches the server's index of tools, pages, settings and the manual. Results of an earlier query are never shown. */
export function useIndexEntries(
  query: string,
  clusters: readonly Cluster[],
  found: readonly PaletteEntry[],
): IndexSearch {
  const indexQuery = useMemo(() => createIndexQuery(query, clusters), [query, clusters])
  const { text } = indexQuery
  const isSearchable = text.length >= MIN_QUERY_LENGTH
  const isSettled = useDebouncedValue(text, DEBOUNCE_MS) === text
  const { data, isError } = useQuery({
    queryKey: ['search', '', text],
    queryFn: () => api.get('/api/search', { query: { text, limit: MAX_RESULTS } }),
    enabled: isSearchable && isSettled,
    retry: false,
  })
  const entries = createIndexEntries(data ?? [], indexQuery, found)
  if (isError) {
    return { entries, status: 'failed' }
  }
  return { entries, status: isSearchable && !data ? 'searching' : 'done' }
}
