import { queryOptions, useQuery } from '@tanstack/react-query'
import type { PowerPlanMode, PowerSequence, ShutdownSettings } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import type { Version } from '../../lib/api/versions.ts'
import { useHasRole, useIsScopedUser } from '../auth/store.ts'

export const REFRESH_INTERVAL_MS = 3000

/** The server can read every guest's configuration for this request. */
const READINESS_TIMEOUT_MS = 30_000
const PENDING_REFRESH_MS = 3_000

export const powerOverviewQuery = (cluster: string) =>
  queryOptions({
    queryKey: ['power', cluster],
    queryFn: () => api.get('/api/power', { query: { cluster } }),
  })

export const usePowerOverview = (cluster: string, enabled = true) =>
  useQuery({ ...powerOverviewQuery(cluster), refetchInterval: REFRESH_INTERVAL_MS, enabled })

/** The shutdown that has powered off the whole cluster, unless a node has run again since. */
export function useClusterShutdown(cluster: string): PowerSequence | undefined {
  const isViewer = useHasRole('viewer')
  const isScoped = useIsScopedUser()
  const overview = usePowerOverview(cluster, isViewer && !isScoped).data
  return overview?.sequences.find(({ id }) => id === overview.powerOffId)
}

export const getPowerReadiness = (cluster: string) =>
  api.get('/api/power/readiness', { query: { cluster }, timeoutMs: READINESS_TIMEOUT_MS })

/** `planCreatedAt` is part of the key, because the warnings depend on the power plan. */
export const usePowerReadiness = (cluster: string, planCreatedAt: string | undefined, enabled: boolean) =>
  useQuery({
    queryKey: ['power', cluster, 'readiness', planCreatedAt],
    queryFn: () => getPowerReadiness(cluster),
    refetchInterval: ({ state }) => (state.data?.isPending ? PENDING_REFRESH_MS : false),
    enabled,
  })

export const saveShutdownSettings = (cluster: string, body: ShutdownSettings, version: Version) =>
  api.put('/api/power/order', { query: { cluster }, body, version })

export const setPlanMode = (cluster: string, mode: PowerPlanMode) =>
  api.patch('/api/power/plan', { query: { cluster }, body: { mode } })

export const deletePlan = (cluster: string) => api.delete('/api/power/plan', { query: { cluster } })

export const discardSequence = (cluster: string, id: string) =>
  api.delete('/api/power/sequences/{id}', { path: { id }, query: { cluster } })
