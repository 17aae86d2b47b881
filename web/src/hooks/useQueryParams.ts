import { useLocation, useNavigate } from '@tanstack/react-router'
import { useCallback, useMemo } from 'react'

export type QueryParams = Readonly<Record<string, string | undefined>>

/**
 * The URL's query string, and a function that changes some of its parameters without adding a history entry.
 * An empty or undefined value removes the parameter.
 */
export function useQueryParams(): readonly [QueryParams, (changes: QueryParams) => Promise<void>] {
  const search = useLocation({ select: (location) => location.searchStr })
  const navigate = useNavigate()
  const params = useMemo(() => Object.fromEntries(new URLSearchParams(search)), [search])
  const update = useCallback(
    (changes: QueryParams) =>
      navigate({
        to: '.',
        replace: true,
        resetScroll: false,
        search: (current: QueryParams) =>
          Object.fromEntries(Object.entries({ ...current, ...changes }).filter(([, value]) => value)),
      }),
    [navigate],
  )
  return [params, update]
}
