import type { CustomRunbookView, RunbookDraft, RunbookPreview } from '../../contract/rest.gen.ts'
import { request, requestVoid } from '../../lib/request.ts'
import { buildPath } from '../../lib/urlPath.ts'

export const getCustomRunbooks = (): Promise<readonly CustomRunbookView[]> => request('/api/custom-runbooks')

export const createRunbook = (yaml: string): Promise<CustomRunbookView> =>
  request('/api/custom-runbooks', { method: 'POST', body: { yaml } })

export const updateRunbook = (name: string, yaml: string): Promise<CustomRunbookView> =>
  request(buildPath('api', 'custom-runbooks', name), { method: 'PUT', body: { yaml } })

export const deleteRunbook = (name: string): Promise<void> =>
  requestVoid(buildPath('api', 'custom-runbooks', name), { method: 'DELETE' })

/** Validates the text and matches it against past incidents. Changes nothing. */
export const previewRunbook = (yaml: string): Promise<RunbookPreview> =>
  request('/api/custom-runbooks/preview', { method: 'POST', body: { yaml } })

/** A null incident selects the recently resolved ones. */
export const getRunbookDrafts = (incident: string | null): Promise<readonly RunbookDraft[]> =>
  request('/api/custom-runbooks/drafts', { query: { incident } })
