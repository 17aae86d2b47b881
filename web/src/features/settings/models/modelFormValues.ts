import type { ModelDraft } from './api.ts'
import type { AvailableModel, ModelKind, ModelView } from '../../../contract/rest.gen.ts'

/** What a form holds, as it is typed. */
export interface ModelFormValues {
  readonly kind: ModelKind
  readonly name: string
  readonly address: string
  readonly model: string
  readonly key: string
  readonly context: string
  readonly tools: boolean
  readonly hide: boolean
  readonly thinks: boolean
  readonly outputLimit: string
  readonly dailyTokens: string
  readonly free: boolean
  readonly input: string
  readonly output: string
  /** To be kept though it does not answer now. */
  readonly untried: boolean
}

const text = (value: number | null | undefined) => (value == null ? '' : String(value))

export const createModelFormValues = (kind: ModelKind, before: ModelView | null, usual: string): ModelFormValues => ({
  kind,
  name: before?.name ?? '',
  address: before?.address ?? '',
  model: before?.model ?? (kind === 'claude' ? usual : ''),
  key: '',
  context: text(before?.contextTokens ?? (kind === 'claude' ? null : 8_192)),
  tools: before?.callsTools ?? true,
  hide: before?.hideNames ?? false,
  thinks: before?.thinking !== 'off',
  outputLimit: text(before?.maxOutputTokens),
  dailyTokens: text(before?.dailyTokens),
  free: !before?.inputPerMillion && !before?.outputPerMillion && !before?.dailyTokens,
  input: text(before?.inputPerMillion),
  output: text(before?.outputPerMillion),
  untried: false,
})

/** The fields that change when a listed model is chosen. A price entered for another model is cleared. */
export const fromAvailableModel = (draft: ModelFormValues, model: AvailableModel): Partial<ModelFormValues> => {
  const priced = model.inputPerMillion !== null && model.outputPerMillion !== null
  return {
    model: model.id,
    input: priced ? text(model.inputPerMillion) : '',
    output: priced ? text(model.outputPerMillion) : '',
    free: priced ? !model.inputPerMillion && !model.outputPerMillion : draft.free,
    ...(model.contextTokens === null ? {} : { context: text(model.contextTokens), outputLimit: '' }),
  }
}

/** What is sent; `known` says that the price need not be given. */
export function toModelRequest(draft: ModelFormValues, known: boolean): ModelDraft {
  const claude = draft.kind === 'claude'
  const paid = claude || !draft.free
  const priced = paid && !(claude && known) && draft.input !== '' && draft.output !== ''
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
          // A quarter of what it reads is enough for an answer and leaves room for the question.
          maxOutputTokens: Math.min(4_096, Math.max(64, Math.floor(context / 4))),
        }),
    ...(priced ? { inputPerMillion: Number(draft.input), outputPerMillion: Number(draft.output) } : {}),
    ...(paid && draft.dailyTokens !== '' ? { dailyTokens: Number(draft.dailyTokens) } : {}),
    ...(draft.outputLimit === '' ? {} : { maxOutputTokens: Number(draft.outputLimit) }),
    ...(draft.thinks ? {} : { thinking: 'off' as const }),
    ...(draft.hide ? { hideNames: true } : {}),
    ...(draft.untried ? { untried: true } : {}),
  }
}
