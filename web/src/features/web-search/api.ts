import type { IntegrationTestResult, WebSearchRequest, WebSearchView } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import type { Version, Versioned } from '../../lib/api/versions.ts'

/** The server gives the search engine 30 s. */
const timeoutMs = 45_000

export const webSearchQuery = {
  queryKey: ['webSearch'],
  queryFn: (): Promise<Versioned<WebSearchView>> => api.getVersioned('/api/web-search'),
}

export const saveWebSearch = (body: WebSearchRequest, version: Version): Promise<WebSearchView> =>
  api.put('/api/web-search', { body, version, timeoutMs })

export const testWebSearch = (): Promise<IntegrationTestResult> =>
  api.post('/api/web-search/test', { timeoutMs })

export const removeWebSearch = (version: Version): Promise<WebSearchView> =>
  api.delete('/api/web-search', { version })
