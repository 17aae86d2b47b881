import { type SecretInput, toSecretRequest } from '../../components/forms/SecretField.tsx'
import type { ModelView, ProviderPresetView } from '../../contract/rest.gen.ts'
import type { ModelConnection, ModelDraft } from './api.ts'

export type NameHiding = 'outside' | 'always' | 'never'

const NUMBER_FIELDS = [
  'contextTokens',
  'maxOutputTokens',
  'dailyTokens',
  'inputPerMillion',
  'outputPerMillion',
  'cacheReadPerMillion',
] as const

export type NumberField = (typeof NUMBER_FIELDS)[number]

/** The model form's raw input values. The server supplies a number that is left empty. */
export interface ModelFormValues extends Readonly<Record<NumberField, string>> {
  readonly provider: ProviderPresetView
  readonly name: string
  readonly address: string
  readonly model: string
  readonly key: SecretInput
  readonly workspaceId: string
  readonly tools: boolean
  readonly hide: NameHiding
  readonly background: boolean
  readonly thinks: boolean
  /** Saves the model even if its test fails. */
  readonly skipTest: boolean
}

export interface ModelFieldsProps {
  readonly draft: ModelFormValues
  readonly update: (change: Partial<ModelFormValues>) => void
}

const toInput = (value: number | null | undefined) => (value == null ? '' : String(value))

function getNameHiding(existing: ModelView | null): NameHiding {
  if (existing === null || existing.hideNamesByAddress) {
    return 'outside'
  }
  return existing.hideNames ? 'always' : 'never'
}

function getUnusedName(name: string | null, models: readonly ModelView[]) {
  let candidate = name ?? ''
  for (let number = 2; models.some((model) => model.name === candidate); number++) {
    candidate = `${name} ${number}`
  }
  return candidate
}

export const createModelFormValues = (
  provider: ProviderPresetView,
  existing: ModelView | null,
  models: readonly ModelView[],
): ModelFormValues => ({
  provider,
  name: existing?.name ?? getUnusedName(provider.name, models),
  address: existing?.address ?? provider.address ?? '',
  model: existing?.model ?? provider.models[0]?.id ?? '',
  key: '',
  workspaceId: existing?.workspaceId ?? '',
  tools: existing?.callsTools ?? true,
  hide: getNameHiding(existing),
  background: existing?.allowBackground ?? false,
  thinks: existing?.thinking !== 'off',
  contextTokens: toInput(existing?.contextTokens),
  maxOutputTokens: toInput(existing?.maxOutputTokens),
  dailyTokens: toInput(existing?.dailyTokens),
  inputPerMillion: existing?.hasCustomPrice ? toInput(existing.inputPerMillion) : '',
  outputPerMillion: existing?.hasCustomPrice ? toInput(existing.outputPerMillion) : '',
  cacheReadPerMillion: toInput(existing?.cacheReadPerMillion),
  skipTest: false,
})

/** The prices and sizes of the previous model do not apply to another one. */
export const withModel = (model: string): Partial<ModelFormValues> => ({
  model,
  contextTokens: '',
  maxOutputTokens: '',
  inputPerMillion: '',
  outputPerMillion: '',
  cacheReadPerMillion: '',
})

export function toConnection({ provider, key, ...draft }: ModelFormValues): ModelConnection {
  const texts = provider.kind === 'claude' ? (['workspaceId'] as const) : (['name', 'address'] as const)
  const entered = texts.map((field) => [field, draft[field].trim()]).filter(([, value]) => value !== '')
  const sentKey = toSecretRequest(key?.trim() ?? null)
  return {
    kind: provider.kind,
    provider: provider.id,
    ...(sentKey === null ? {} : { key: sentKey }),
    ...Object.fromEntries(entered),
  }
}

export function toModelRequest(draft: ModelFormValues): ModelDraft {
  const entered = NUMBER_FIELDS.filter((field) => draft[field] !== '')
  return {
    ...toConnection(draft),
    model: draft.model.trim(),
    ...Object.fromEntries(entered.map((field) => [field, Number(draft[field])])),
    ...(draft.tools ? {} : { callsTools: false }),
    ...(draft.thinks ? {} : { thinking: 'off' as const }),
    ...(draft.hide === 'outside' ? {} : { hideNames: draft.hide === 'always' }),
    ...(draft.background ? { allowBackground: true } : {}),
    ...(draft.skipTest ? { skipTest: true } : {}),
  }
}
