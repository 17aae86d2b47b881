import type { IntegrationTestResult, WebSearchRequest, WebSearchView } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'

/** The server gives the search engine 30 s. */
const timeoutMs = 45_000

export const getWebSearch = (): Promise<WebSearchView> => api.get('/api/web-search')

export const saveWebSearch = (body: WebSearchRequest): Promise<WebSearchView> =>
  api.put('/api/web-search', { body, timeoutMs })

export const testWebSearch = (): Promise<IntegrationTestResult> =>
  api.post('/api/web-search/test', { timeoutMs })

export const removeWebSearch = (): Promise<WebSearchView> => api.delete('/api/web-search')
