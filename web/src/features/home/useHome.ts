import { useQuery } from '@tanstack/react-query'
import { useOnEvent } from '../events/useOnEvent.ts'
import { getHome } from './api.ts'

/** Temperatures change without an event. */
const REFETCH_INTERVAL_MS = 10_000

export function useHome() {
  // The empty cluster key makes every finished action refresh this query.
  const query = useQuery({ queryKey: ['home', ''], queryFn: getHome, refetchInterval: REFETCH_INTERVAL_MS })
  useOnEvent(null, ['home.'], () => void query.refetch())
  return query
}
