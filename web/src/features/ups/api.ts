import { useQuery } from '@tanstack/react-query'
import type {
  UpsConnectionList,
  UpsHistory,
  UpsList,
  UpsRequest,
  UpsStatus,
  UpsTestRequest,
  UpsTestResult,
} from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import type { Version } from '../../lib/api/versions.ts'
import { useIsScopedUser } from '../auth/store.ts'

/** The prefix of all query keys. A UPS belongs to no cluster. */
export const UPS_QUERY_KEY = ['ups', ''] as const

/** The server polls each UPS at this interval. */
const REFETCH_INTERVAL_MS = 5_000

/** These requests wait for the NUT server. */
const timeoutMs = 30_000

const getUpsList = (): Promise<UpsList> => api.get('/api/ups')

/** Every UPS with its status. The query is disabled for users with a scope, who cannot see them. */
export function useUpsList() {
  const isScoped = useIsScopedUser()
  return useQuery({
    queryKey: [...UPS_QUERY_KEY, 'status'],
    queryFn: getUpsList,
    enabled: !isScoped,
    staleTime: 0,
    refetchInterval: ({ state }) => (state.data?.items.length === 0 ? false : REFETCH_INTERVAL_MS),
  })
}

export const getUpsHistory = (key: string, hours: number): Promise<UpsHistory> =>
  api.get('/api/ups/{key}/history', { path: { key }, query: { hours } })

export const upsConnectionsQuery = {
  queryKey: [...UPS_QUERY_KEY, 'settings'],
  queryFn: (): Promise<UpsConnectionList> => api.get('/api/ups/settings'),
}

export const testUps = (body: UpsTestRequest): Promise<UpsTestResult> =>
  api.post('/api/ups/test', { body, timeoutMs })

/** Adds a UPS if `key` is undefined. */
export const saveUps = (key: string | undefined, body: UpsRequest, version: Version): Promise<UpsStatus> =>
  key === undefined
    ? api.post('/api/ups', { body, timeoutMs })
    : api.put('/api/ups/{key}', { path: { key }, body, version, timeoutMs })

export const removeUps = (key: string, version: Version): Promise<void> =>
  api.delete('/api/ups/{key}', { path: { key }, version, timeoutMs })

export const setDemoPowerCut = (cut: boolean): Promise<void> =>
  api.put('/api/ups/demo/power', { body: { cut }, timeoutMs })
