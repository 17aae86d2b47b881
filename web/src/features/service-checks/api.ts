import type {
  CreateServiceCheckRequest,
  ServiceCheckHistory,
  ServiceCheckItem,
  ServiceCheckList,
  ServiceCheckSettings,
  SuggestedCheckList,
} from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import type { Version } from '../../lib/api/versions.ts'

/** A run can wait for a scheduled run of the same check, and each can take 30 s. */
const RUN_TIMEOUT_MS = 65_000

export const SERVICE_CHECKS_KEY = 'service-checks'

/** An empty `cluster` means all clusters. */
export const serviceChecksQuery = (cluster: string, vmid: number | null) => ({
  queryKey: [SERVICE_CHECKS_KEY, cluster, vmid],
  queryFn: (): Promise<ServiceCheckList> =>
    api.get('/api/service-checks', { query: { cluster: cluster || null, vmid } }),
})

export const getSuggestedChecks = (cluster: string, vmid: number | null): Promise<SuggestedCheckList> =>
  api.get('/api/service-checks/suggestions', { query: { cluster: cluster || null, vmid } })

export const getServiceCheckHistory = (id: string): Promise<ServiceCheckHistory> =>
  api.get('/api/service-checks/{id}/history', { path: { id } })

export const createServiceCheck = (body: CreateServiceCheckRequest): Promise<ServiceCheckItem> =>
  api.post('/api/service-checks', { body })

export const updateServiceCheck = (
  id: string,
  body: ServiceCheckSettings,
  version: Version,
): Promise<ServiceCheckItem> => api.put('/api/service-checks/{id}', { path: { id }, body, version })

export const runServiceCheck = (id: string): Promise<ServiceCheckItem> =>
  api.post('/api/service-checks/{id}/run', { path: { id }, timeoutMs: RUN_TIMEOUT_MS })

export const deleteServiceCheck = (id: string): Promise<void> =>
  api.delete('/api/service-checks/{id}', { path: { id } })
