import type {
  CreateServiceCheckRequest,
  ServiceCheckHistory,
  ServiceCheckItem,
  ServiceCheckList,
  ServiceCheckSettings,
} from '../../contract/rest.gen.ts'
import { request, requestVoid } from '../../lib/request.ts'
import { buildPath } from '../../lib/urlPath.ts'

/** A run can wait for a scheduled run of the same check, and each can take 30 s. */
const RUN_TIMEOUT_MS = 65_000

export const SERVICE_CHECKS_KEY = 'service-checks'

/** An empty `cluster` means all clusters. */
export const getServiceChecks = (cluster: string, vmid: number | null): Promise<ServiceCheckList> =>
  request('/api/service-checks', { query: { cluster: cluster || null, vmid } })

export const getServiceCheckHistory = (id: string): Promise<ServiceCheckHistory> =>
  request(buildPath('api', 'service-checks', id, 'history'))

export const createServiceCheck = (body: CreateServiceCheckRequest): Promise<ServiceCheckItem> =>
  request('/api/service-checks', { method: 'POST', body })

export const updateServiceCheck = (id: string, body: ServiceCheckSettings): Promise<ServiceCheckItem> =>
  request(buildPath('api', 'service-checks', id), { method: 'PUT', body })

export const runServiceCheck = (id: string): Promise<ServiceCheckItem> =>
  request(buildPath('api', 'service-checks', id, 'run'), { method: 'POST', timeoutMs: RUN_TIMEOUT_MS })

export const deleteServiceCheck = (id: string): Promise<void> =>
  requestVoid(buildPath('api', 'service-checks', id), { method: 'DELETE' })
