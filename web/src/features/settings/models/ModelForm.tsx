import { type ReactNode, useState } from 'react'
import { addModel, updateModel } from './api.ts'
import type { AvailableModel, KnownModel, ModelKind, ModelView } from '../../../contract/rest.gen.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import { Select } from '../../../components/Select.tsx'
import { type ModelFormValues, createModelFormValues, fromAvailableModel, toModelRequest } from './modelFormValues.ts'
import { ModelLimitFields } from './ModelLimitFields.tsx'
import { ListModelsButton } from './ListModelsButton.tsx'

interface Props {
  readonly kind: ModelKind
  readonly known: readonly KnownModel[]
  /** The one that is changed; null adds one. */
  readonly before?: ModelView | null
  /** Done before it is kept; what fails there keeps nothing. */
  readonly prepare?: () => Promise<unknown>
  readonly onDone: () => void
  readonly onBack?: () => void
  readonly onCancel?: () => void
  /** More to be asked in the same step. */
  readonly children?: ReactNode
}

const OTHER = 'other'

/** Adds or changes a model. The server tests the model before saving it. */
export function ModelForm({ kind, known, before = null, children, prepare, onDone, ...ways }: Props) {
  const { busy, refusal, run } = useOrder()
  const [draft, setDraft] = useState(() => createModelFormValues(kind, before, known[0]?.id ?? ''))
  const [listed, setListed] = useState<readonly AvailableModel[] | null>(null)
  const set = (change: Partial<ModelFormValues>) => setDraft((now) => ({ ...now, ...change }))
  const offered = listed ?? known.map((model) => ({ ...model, contextTokens: null, retiresAt: null }))
  const isKnown = offered.some(({ id, inputPerMillion }) => id === draft.model && inputPerMillion !== null)
  const send = () =>
    run(async () => {
      const model = toModelRequest(draft, isKnown)
      await prepare?.()
      await (before ? updateModel(before.name, model) : addModel(model))
    }).then((ok) => ok && onDone())
  const parts = { draft, set, before, listed, setListed, offered, isKnown }
  return (
    <Form
      submitLabel={before ? 'Save' : 'Add it'}
      busyLabel="Testing the model…"
      busy={busy}
      error={refusal}
      onSubmit={send}
      {...ways}
    >
      {kind === 'claude' ? <ClaudeFields {...parts} /> : <EndpointFields {...parts} />}
      <ModelLimitFields draft={draft} set={set} />
      <label className="tick">
        <input
          type="checkbox"
          checked={draft.hide}
          onChange={(event) => set({ hide: event.target.checked })}
        />
        <span>Tell it no names and addresses: it gets aliases, and the answer has the names again.</span>
      </label>
      {children}
      {(draft.untried || refusal?.code === 'MODEL_SILENT') && (
        <label className="tick">
          <input
            type="checkbox"
            checked={draft.untried}
            onChange={(event) => set({ untried: event.target.checked })}
          />
          <span>Keep it though it does not answer now.</span>
        </label>
      )}
    </Form>
  )
}

interface Fields {
  readonly draft: ModelFormValues
  readonly before: ModelView | null
  /** What the provider listed; null until it is asked. */
  readonly listed: readonly AvailableModel[] | null
  readonly setListed: (models: readonly AvailableModel[]) => void
  /** The listed models, or before that the current Claude models. */
  readonly offered: readonly AvailableModel[]
  readonly isKnown: boolean
  readonly set: (change: Partial<ModelFormValues>) => void
}

const KeyField = ({ draft, before, set, needed }: Fields & { readonly needed: boolean }) => (
  <Field
    label={needed ? 'API key' : 'API key, if it wants one'}
    type="password"
    value={draft.key}
    onChange={(event) => set({ key: event.target.value })}
    className="mono-field"
    hint={
      before?.hasKey
        ? 'Empty keeps the one that is there.'
        : needed && 'Made in the Anthropic Console, under API keys. It stays on this server.'
    }
    autoComplete="off"
    spellCheck={false}
    required={needed && !before?.hasKey}
  />
)

function optionLabel({ id, inputPerMillion, outputPerMillion, retiresAt }: AvailableModel) {
  const notes = [
    ...(inputPerMillion === null || outputPerMillion === null
      ? []
      : [`$${inputPerMillion} in, $${outputPerMillion} out`]),
    ...(retiresAt === null ? [] : [`retires ${retiresAt.slice(0, 10)}`]),
  ]
  return notes.length === 0 ? id : `${id} (${notes.join('; ')})`
}

const ModelSelect = ({ label, draft, offered, set }: Fields & { readonly label: string }) => (
  <Select
    label={label}
    value={offered.some(({ id }) => id === draft.model) ? draft.model : OTHER}
    options={[...offered.map((model) => [model.id, optionLabel(model)] as const), [OTHER, 'Another one…']]}
    onChange={(id) => {
      const chosen = offered.find((model) => model.id === id)
      set(chosen ? fromAvailableModel(draft, chosen) : { model: '', input: '', output: '' })
    }}
  />
)

function ClaudeFields(props: Fields) {
  const { draft, isKnown, set, setListed } = props
  // A typed id can pass through a listed one, such as an alias on the way to its dated version.
  const [typedId, setTypedId] = useState<string | null>(null)
  return (
    <>
      <KeyField {...props} needed />
      <ListModelsButton draft={draft} onListed={setListed} />
      <ModelSelect {...props} label="Model" />
      {(!isKnown || typedId === draft.model) && (
        <Field
          label="Its id"
          value={draft.model}
          onChange={(event) => {
            setTypedId(event.target.value)
            set({ model: event.target.value })
          }}
          className="mono-field"
          autoComplete="off"
          spellCheck={false}
          required
        />
      )}
      {!isKnown && <Prices {...props} />}
      {isKnown && <p className="entry-hint">Prices are for a million tokens, about 700,000 words.</p>}
    </>
  )
}

function EndpointFields(props: Fields) {
  const { draft, before, listed, set, setListed } = props
  return (
    <>
      <Field
        label="Name"
        value={draft.name}
        onChange={(event) => set({ name: event.target.value })}
        placeholder="Qwen"
        maxLength={32}
        disabled={before !== null}
        required
      />
      <Field
        label="Address"
        value={draft.address}
        onChange={(event) => set({ address: event.target.value })}
        className="mono-field"
        placeholder="http://localhost:11434/v1"
        hint="Of its OpenAI-compatible API. Ollama listens on port 11434, llama.cpp on 8080, vLLM on 8000."
        inputMode="url"
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        required
      />
      <KeyField {...props} needed={false} />
      <ListModelsButton draft={draft} onListed={setListed} />
      {listed?.length === 0 && <p className="entry-hint">The server lists no models.</p>}
      {listed !== null && listed.length > 0 && <ModelSelect {...props} label="Available models" />}
      <Field
        label="Model"
        value={draft.model}
        onChange={(event) => set({ model: event.target.value })}
        className="mono-field"
        placeholder="qwen2.5:7b"
        hint="As its server lists it."
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        required
      />
      <Field
        label="Context, in tokens"
        type="number"
        min={1_024}
        max={2_000_000}
        value={draft.context}
        onChange={(event) => set({ context: event.target.value })}
        hint="How much it reads at once, as its server is set up."
        required
      />
      <label className="tick">
        <input
          type="checkbox"
          checked={draft.tools}
          onChange={(event) => set({ tools: event.target.checked })}
        />
        <span>It can call tools. Without, it only talks.</span>
      </label>
      <label className="tick">
        <input
          type="checkbox"
          checked={draft.free}
          onChange={(event) => set({ free: event.target.checked })}
        />
        <span>It costs nothing: it runs on a machine of your own.</span>
      </label>
      {!draft.free && <Prices {...props} />}
    </>
  )
}

const Prices = ({ draft, set }: Fields) => (
  <div className="entry-pair">
    {(['input', 'output'] as const).map((which) => (
      <Field
        key={which}
        label={which === 'input' ? 'USD per million in' : 'USD per million out'}
        type="number"
        min={0}
        max={10_000}
        step="any"
        value={draft[which]}
        onChange={(event) => set({ [which]: event.target.value })}
        required={draft.dailyTokens === '' || draft.input !== '' || draft.output !== ''}
      />
    ))}
  </div>
)
