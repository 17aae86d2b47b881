import type { AvailableModel, ModelKind, ModelView } from '../../contract/rest.gen.ts'
import type { ModelDraft } from './api.ts'

export type NameHiding = 'outside' | 'always' | 'never'

/** The model form's raw input values. */
export interface ModelFormValues {
  readonly kind: ModelKind
  readonly name: string
  readonly address: string
  readonly model: string
  readonly key: string
  readonly context: string
  readonly tools: boolean
  readonly hide: NameHiding
  readonly background: boolean
  readonly thinks: boolean
  readonly outputLimit: string
  readonly dailyTokens: string
  readonly free: boolean
  readonly input: string
  readonly output: string
  /** Saves the model even if its test fails. */
  readonly skipTest: boolean
}

const toInput = (value: number | null | undefined) => (value == null ? '' : String(value))

function getNameHiding(existing: ModelView | null): NameHiding {
  if (existing === null || existing.hideNamesByAddress) {
    return 'outside'
  }
  return existing.hideNames ? 'always' : 'never'
}

export const createModelFormValues = (
  kind: ModelKind,
  existing: ModelView | null,
  defaultModel: string,
): ModelFormValues => ({
  kind,
  name: existing?.name ?? '',
  address: existing?.address ?? '',
  model: existing?.model ?? (kind === 'claude' ? defaultModel : ''),
  key: '',
  context: toInput(existing?.contextTokens ?? (kind === 'claude' ? null : 8_192)),
  tools: existing?.callsTools ?? true,
  hide: getNameHiding(existing),
  background: existing?.allowBackground ?? false,
  thinks: existing?.thinking !== 'off',
  outputLimit: toInput(existing?.maxOutputTokens),
  dailyTokens: toInput(existing?.dailyTokens),
  free: !existing?.inputPerMillion && !existing?.outputPerMillion && !existing?.dailyTokens,
  input: toInput(existing?.inputPerMillion),
  output: toInput(existing?.outputPerMillion),
  skipTest: false,
})

/** The fields that change when a listed model is chosen. A price entered for another model is cleared. */
export const fromAvailableModel = (
  draft: ModelFormValues,
  model: AvailableModel,
): Partial<ModelFormValues> => {
  const priced = model.inputPerMillion !== null && model.outputPerMillion !== null
  return {
    model: model.id,
    input: priced ? toInput(model.inputPerMillion) : '',
    output: priced ? toInput(model.outputPerMillion) : '',
    free: priced ? !model.inputPerMillion && !model.outputPerMillion : draft.free,
    ...(model.contextTokens === null ? {} : { context: toInput(model.contextTokens), outputLimit: '' }),
  }
}

/** Builds the request. With `hasKnownPrice`, the server supplies the price of a Claude model. */
export function toModelRequest(draft: ModelFormValues, hasKnownPrice: boolean): ModelDraft {
  const claude = draft.kind === 'claude'
  const paid = claude || !draft.free
  const priced = paid && !(claude && hasKnownPrice) && draft.input !== '' && draft.output !== ''
  const context = Number(draft.context)
  return {
    kind: draft.kind,
    model: draft.model.trim(),
    ...(draft.key.trim() === '' ? {} : { key: draft.key.trim() }),
    ...(claude
      ? {}
      : {
          name: draft.name.trim(),
          address: draft.address.trim(),
          callsTools: draft.tools,
          contextTokens: context,
          // A quarter of the context window is enough for the response and leaves room for the prompt.
          maxOutputTokens: Math.min(4_096, Math.max(64, Math.floor(context / 4))),
        }),
    ...(priced ? { inputPerMillion: Number(draft.input), outputPerMillion: Number(draft.output) } : {}),
    ...(paid && draft.dailyTokens !== '' ? { dailyTokens: Number(draft.dailyTokens) } : {}),
    ...(draft.outputLimit === '' ? {} : { maxOutputTokens: Number(draft.outputLimit) }),
    ...(draft.thinks ? {} : { thinking: 'off' as const }),
    ...(draft.hide === 'outside' ? {} : { hideNames: draft.hide === 'always' }),
    ...(draft.background ? { allowBackground: true } : {}),
    ...(draft.skipTest ? { skipTest: true } : {}),
  }
}
