import type { ApiKeyRequest, ApiKeyView, NewApiKey } from '../../contract/rest.gen.ts'
import { api, confirmingApi } from '../../lib/api/request.ts'

export const getApiKeys = (): Promise<readonly ApiKeyView[]> => api.get('/api/keys')

export const createApiKey = (key: ApiKeyRequest): Promise<NewApiKey> =>
  confirmingApi('create an API key').post('/api/keys', { body: key })

export const setApiKeyFileConsent = (id: string, always: boolean): Promise<void> =>
  api.put('/api/keys/{id}/file-consent', { path: { id }, body: { always } })

export const deleteApiKey = (id: string): Promise<void> => api.delete('/api/keys/{id}', { path: { id } })
