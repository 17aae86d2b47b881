import type {
  ApiKeyRequest,
  ApiKeyView,
  BreakGlassView,
  ConfigurationWarningsView,
  KeywordView,
  NewApiKey,
  Policy,
  PolicyView,
} from '../../../contract/rest.gen.ts'
import { buildPath } from '../../../lib/urlPath.ts'
import { requestVoid, request } from '../../../lib/request.ts'

export const getKeywordStatus = (): Promise<KeywordView> => request('/api/keyword')

/** Null takes it away. */
export const updateKeyword = (password: string, word: string | null): Promise<KeywordView> =>
  request('/api/keyword', { method: 'PUT', body: { password, keyword: word } })

export const getPolicy = (): Promise<PolicyView> => request('/api/policy')

/** Changes the rules as they are now, not as they were when somebody began to type. */
export async function updatePolicy(change: (now: Policy) => Policy): Promise<PolicyView> {
  const now = await getPolicy()
  return request('/api/policy', { method: 'PUT', body: change(now.policy) })
}

export const getConfigurationWarnings = (): Promise<ConfigurationWarningsView> =>
  request('/api/configuration/warnings')

export const getApiKeys = (): Promise<readonly ApiKeyView[]> => request('/api/keys')

export const createApiKey = (key: ApiKeyRequest): Promise<NewApiKey> =>
  request('/api/keys', { method: 'POST', body: key })

export const deleteApiKey = (id: string): Promise<void> => requestVoid(buildPath('api', 'keys', id), { method: 'DELETE' })

export const getBreakGlassSessions = (): Promise<readonly BreakGlassView[]> => request('/api/break-glass')

export const createBreakGlassSession = (password: string, reason: string): Promise<BreakGlassView> =>
  request('/api/break-glass', { method: 'POST', body: { password, reason } })

export const deleteBreakGlassSession = (): Promise<void> => requestVoid('/api/break-glass', { method: 'DELETE' })
