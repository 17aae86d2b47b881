import type {
  ApiKeyRequest,
  ApiKeyView,
  ConfigurationWarningsView,
  KeywordView,
  NewApiKey,
  Policy,
  PolicyView,
} from '../../../contract/rest.gen.ts'
import { request, requestVoid } from '../../../lib/request.ts'
import { buildPath } from '../../../lib/urlPath.ts'

export const getKeywordStatus = (): Promise<KeywordView> => request('/api/keyword')

/** Sets the approval passphrase. Null removes it. */
export const updateKeyword = (password: string, keyword: string | null): Promise<KeywordView> =>
  request('/api/keyword', { method: 'PUT', body: { password, keyword } })

export const getPolicy = (): Promise<PolicyView> => request('/api/policy')

/** Applies the change to the latest policy, so that edits by other administrators are kept. */
export async function updatePolicy(change: (current: Policy) => Policy): Promise<PolicyView> {
  const current = await getPolicy()
  return request('/api/policy', { method: 'PUT', body: change(current.policy) })
}

export const getConfigurationWarnings = (): Promise<ConfigurationWarningsView> =>
  request('/api/configuration/warnings')

export const getApiKeys = (): Promise<readonly ApiKeyView[]> => request('/api/keys')

export const createApiKey = (key: ApiKeyRequest): Promise<NewApiKey> =>
  request('/api/keys', { method: 'POST', body: key })

export const deleteApiKey = (id: string): Promise<void> =>
  requestVoid(buildPath('api', 'keys', id), { method: 'DELETE' })
