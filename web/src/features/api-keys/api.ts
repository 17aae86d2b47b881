import type { ApiKeyRequest, ApiKeyView, NewApiKey } from '../../contract/rest.gen.ts'
import { request, requestVoid } from '../../lib/request.ts'
import { buildPath } from '../../lib/urlPath.ts'

export const getApiKeys = (): Promise<readonly ApiKeyView[]> => request('/api/keys')

export const createApiKey = (key: ApiKeyRequest): Promise<NewApiKey> =>
  request('/api/keys', { method: 'POST', body: key })

export const deleteApiKey = (id: string): Promise<void> =>
  requestVoid(buildPath('api', 'keys', id), { method: 'DELETE' })
