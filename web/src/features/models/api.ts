import type {
  AvailableModels,
  ModelRequest,
  ModelsView,
  ModelTestResult,
  SpendView,
} from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import type { Version } from '../../lib/api/versions.ts'

/** Covers the server's default timeouts for loading a model and for four test requests. */
const TEST_TIMEOUT_MS = 800_000
const LIST_TIMEOUT_MS = 20_000

type Optional<T> = { readonly [K in keyof T]?: NonNullable<T[K]> }

export type ModelDraft = Optional<ModelRequest> & Pick<ModelRequest, 'kind' | 'model'>

export type ModelConnection = Pick<
  ModelDraft,
  'kind' | 'provider' | 'name' | 'address' | 'key' | 'workspaceId'
>

export const modelsQuery = {
  queryKey: ['models'],
  queryFn: (): Promise<ModelsView> => api.get('/api/models'),
}

export const getAvailableModels = (provider: ModelConnection): Promise<AvailableModels> =>
  api.post('/api/models/available', { body: provider, timeoutMs: LIST_TIMEOUT_MS })

export const addModel = (model: ModelDraft): Promise<ModelsView> =>
  api.post('/api/models', { body: model, timeoutMs: TEST_TIMEOUT_MS })

export const updateModel = (name: string, model: ModelDraft, version: Version): Promise<ModelsView> =>
  api.put('/api/models/{name}', { path: { name }, body: model, version, timeoutMs: TEST_TIMEOUT_MS })

export const deleteModel = (name: string, version: Version): Promise<ModelsView> =>
  api.delete('/api/models/{name}', { path: { name }, version })

export const setModelFileConsent = (name: string, always: boolean): Promise<ModelsView> =>
  api.put('/api/models/{name}/file-consent', { path: { name }, body: { always } })

export const testModel = (name: string): Promise<ModelTestResult> =>
  api.post('/api/models/{name}/test', { path: { name }, timeoutMs: TEST_TIMEOUT_MS })

export const updateSpendingCaps = (
  caps: { readonly dailyUsd?: number; readonly monthlyUsd?: number },
  version: Version,
) => api.put('/api/spend/caps', { body: caps, version })

/** Spending in the last 30 days, and the remaining budget. */
export const getSpending = (): Promise<SpendView> => api.get('/api/spend')
