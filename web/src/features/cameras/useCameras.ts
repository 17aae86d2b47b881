import { useQuery } from '@tanstack/react-query'
import { getCameras } from './api.ts'

/** Image URLs are signed and expire after a few minutes, so they are renewed and never cached for long. */
export const SIGNED_URL_CACHE_MS = 60_000

export const useCameras = () =>
  useQuery({
    queryKey: ['cameras'],
    queryFn: getCameras,
    refetchInterval: SIGNED_URL_CACHE_MS,
    refetchIntervalInBackground: true,
    gcTime: SIGNED_URL_CACHE_MS,
  })
