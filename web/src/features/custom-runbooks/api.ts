import type { CustomRunbookView, RunbookDraft, RunbookPreview } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import type { Version } from '../../lib/api/versions.ts'

export const customRunbooksQuery = {
  queryKey: ['customRunbooks'],
  queryFn: (): Promise<readonly CustomRunbookView[]> => api.get('/api/custom-runbooks'),
}

export const createRunbook = (yaml: string): Promise<CustomRunbookView> =>
  api.post('/api/custom-runbooks', { body: { yaml } })

export const updateRunbook = (name: string, yaml: string, version: Version): Promise<CustomRunbookView> =>
  api.put('/api/custom-runbooks/{name}', { path: { name }, body: { yaml }, version })

export const deleteRunbook = (name: string): Promise<void> =>
  api.delete('/api/custom-runbooks/{name}', { path: { name } })

/** Validates the text and matches it against past incidents. Changes nothing. */
export const previewRunbook = (yaml: string): Promise<RunbookPreview> =>
  api.post('/api/custom-runbooks/preview', { body: { yaml } })

/** A null incident selects the recently resolved ones. */
export const getRunbookDrafts = (incident: string | null): Promise<readonly RunbookDraft[]> =>
  api.get('/api/custom-runbooks/drafts', { query: { incident } })
