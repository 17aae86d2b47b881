import type {
  AvailableModels,
  ModelRequest,
  ModelsView,
  ModelTestResult,
  SpendView,
} from '../contract/rest.gen.ts'
import { path } from '../lib/match.ts'
import { request } from './request.ts'

/** Covers the server's default timeouts for loading a model and for three test requests. */
const PATIENCE = 660_000
const LIST_TIMEOUT_MS = 20_000

type Optional<T> = { readonly [K in keyof T]?: NonNullable<T[K]> }

export type ModelDraft = Optional<ModelRequest> & Pick<ModelRequest, 'model'>

export const models = (): Promise<ModelsView> => request('/api/models')

export const availableModels = (
  provider: Pick<ModelDraft, 'kind' | 'name' | 'address' | 'key'>,
): Promise<AvailableModels> =>
  request('/api/models/available', { method: 'POST', body: provider, patience: LIST_TIMEOUT_MS })

export const addModel = (model: ModelDraft): Promise<ModelsView> =>
  request('/api/models', { method: 'POST', body: model, patience: PATIENCE })

export const changeModel = (name: string, model: ModelDraft): Promise<ModelsView> =>
  request(path('api', 'models', name), { method: 'PUT', body: model, patience: PATIENCE })

export const removeModel = (name: string): Promise<ModelsView> =>
  request(path('api', 'models', name), { method: 'DELETE' })

export const tryModel = (name: string): Promise<ModelTestResult> =>
  request(path('api', 'models', name, 'test'), { method: 'POST', patience: PATIENCE })

export const setCaps = (caps: { readonly dailyUsd?: number; readonly monthlyUsd?: number }) =>
  request<ModelsView>('/api/spend/caps', { method: 'PUT', body: caps })

/** The last 30 days, and how much is left. */
export const spend = (): Promise<SpendView> => request('/api/spend')
