import { useQuery } from '@tanstack/react-query'
import { getServerSettings, PBS_QUERY_KEY } from './api.ts'

/** For administrators only. */
export const useServerSettings = (key: string) =>
  useQuery({ queryKey: [...PBS_QUERY_KEY, key, 'settings'], queryFn: () => getServerSettings(key) })
