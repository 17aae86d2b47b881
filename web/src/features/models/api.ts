import type {
  AvailableModels,
  ModelRequest,
  ModelsView,
  ModelTestResult,
  SpendView,
} from '../../contract/rest.gen.ts'
import { request } from '../../lib/request.ts'
import { buildPath } from '../../lib/urlPath.ts'

/** Covers the server's default timeouts for loading a model and for three test requests. */
const TEST_TIMEOUT_MS = 660_000
const LIST_TIMEOUT_MS = 20_000

type Optional<T> = { readonly [K in keyof T]?: NonNullable<T[K]> }

export type ModelDraft = Optional<ModelRequest> & Pick<ModelRequest, 'model'>

export const getModels = (): Promise<ModelsView> => request('/api/models')

export const getAvailableModels = (
  provider: Pick<ModelDraft, 'kind' | 'name' | 'address' | 'key'>,
): Promise<AvailableModels> =>
  request('/api/models/available', { method: 'POST', body: provider, timeoutMs: LIST_TIMEOUT_MS })

export const addModel = (model: ModelDraft): Promise<ModelsView> =>
  request('/api/models', { method: 'POST', body: model, timeoutMs: TEST_TIMEOUT_MS })

export const updateModel = (name: string, model: ModelDraft): Promise<ModelsView> =>
  request(buildPath('api', 'models', name), { method: 'PUT', body: model, timeoutMs: TEST_TIMEOUT_MS })

export const deleteModel = (name: string): Promise<ModelsView> =>
  request(buildPath('api', 'models', name), { method: 'DELETE' })

export const testModel = (name: string): Promise<ModelTestResult> =>
  request(buildPath('api', 'models', name, 'test'), { method: 'POST', timeoutMs: TEST_TIMEOUT_MS })

export const updateSpendingCaps = (caps: { readonly dailyUsd?: number; readonly monthlyUsd?: number }) =>
  request<ModelsView>('/api/spend/caps', { method: 'PUT', body: caps })

/** Spending in the last 30 days, and the remaining budget. */
export const getSpending = (): Promise<SpendView> => request('/api/spend')
