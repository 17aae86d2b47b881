import { useMutation } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Select } from '../../components/forms/Select.tsx'
import type { AvailableModel, KnownModel, ModelKind, ModelView } from '../../contract/rest.gen.ts'
import { describeError } from '../../lib/api/errors.ts'
import { addModel, updateModel } from './api.ts'
import { ListModelsButton } from './ListModelsButton.tsx'
import { ModelLimitFields } from './ModelLimitFields.tsx'
import {
  createModelFormValues,
  fromAvailableModel,
  type ModelFormValues,
  type NameHiding,
  toModelRequest,
} from './modelFormValues.ts'

interface Props {
  readonly kind: ModelKind
  readonly known: readonly KnownModel[]
  /** The model to edit, or null to add a model. */
  readonly existing?: ModelView | null
  /** Runs first. If it fails, the model is not saved. */
  readonly prepare?: () => Promise<unknown>
  readonly onDone: () => void
  readonly onBack?: () => void
  readonly onCancel?: () => void
  /** Additional fields. */
  readonly children?: ReactNode
}

const OTHER = 'other'

const BACKGROUND_HINT =
  'The model may receive logs, configuration and command output for automatic investigations, summaries and standing requests.'

const NAME_HIDING: readonly (readonly [NameHiding, string])[] = [
  ['outside', 'Outside the private network'],
  ['always', 'Always'],
  ['never', 'Never'],
]

/** Adds or changes a model. The server tests the model before saving it. */
export function ModelForm({ kind, known, existing = null, children, prepare, onDone, ...navigation }: Props) {
  const [draft, setDraft] = useState(() => createModelFormValues(kind, existing, known[0]?.id ?? ''))
  const [listed, setListed] = useState<readonly AvailableModel[] | null>(null)
  const update = (change: Partial<ModelFormValues>) => setDraft((current) => ({ ...current, ...change }))
  const offered = listed ?? known.map((model) => ({ ...model, contextTokens: null, retiresAt: null }))
  const isKnown = offered.some(({ id, inputPerMillion }) => id === draft.model && inputPerMillion !== null)
  const save = useMutation({
    mutationFn: async () => {
      const model = toModelRequest(draft, isKnown)
      await prepare?.()
      await (existing ? updateModel(existing.name, model) : addModel(model))
    },
    onSuccess: onDone,
  })
  const fieldProps = { draft, update, existing, listed, setListed, offered, isKnown }
  return (
    <Form
      submitLabel={existing ? 'Save' : 'Add model'}
      busyLabel="Testing the model…"
      busy={save.isPending}
      error={save.error}
      onSubmit={() => save.mutate()}
      {...navigation}
    >
      {kind === 'claude' ? <ClaudeFields {...fieldProps} /> : <EndpointFields {...fieldProps} />}
      <ModelLimitFields draft={draft} update={update} />
      <Select
        label="Hide names and addresses"
        hint="The model receives aliases. Jarvis restores the real names in its answers."
        value={draft.hide}
        options={NAME_HIDING}
        onChange={(hide) => update({ hide: hide as NameHiding })}
      />
      <Checkbox
        label="Allow background work"
        hint={
          kind === 'claude'
            ? BACKGROUND_HINT
            : `${BACKGROUND_HINT} A free model on your private network always may.`
        }
        checked={draft.background}
        onChange={(background) => update({ background })}
      />
      {children}
      {(draft.skipTest || describeError(save.error).code === 'MODEL_SILENT') && (
        <Checkbox
          label="Save even though the test failed"
          checked={draft.skipTest}
          onChange={(skipTest) => update({ skipTest })}
        />
      )}
    </Form>
  )
}

interface FieldGroupProps {
  readonly draft: ModelFormValues
  readonly existing: ModelView | null
  /** The provider's models, or null until they are requested. */
  readonly listed: readonly AvailableModel[] | null
  readonly setListed: (models: readonly AvailableModel[]) => void
  /** The listed models, or by default the current Claude models. */
  readonly offered: readonly AvailableModel[]
  readonly isKnown: boolean
  readonly update: (change: Partial<ModelFormValues>) => void
}

const KeyField = ({
  draft,
  existing,
  update,
  required,
}: FieldGroupProps & { readonly required: boolean }) => (
  <Field
    label={required ? 'API key' : 'API key (optional)'}
    type="password"
    value={draft.key}
    onChange={(event) => update({ key: event.target.value })}
    className="mono"
    hint={
      existing?.hasKey
        ? 'Leave empty to keep the current key.'
        : required &&
          'Create a key in the Anthropic Console under API keys. It is stored on the Jarvis server.'
    }
    autoComplete="off"
    spellCheck={false}
    required={required && !existing?.hasKey}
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

const ModelSelect = ({ label, draft, offered, update }: FieldGroupProps & { readonly label: string }) => (
  <Select
    label={label}
    value={offered.some(({ id }) => id === draft.model) ? draft.model : OTHER}
    options={[...offered.map((model) => [model.id, optionLabel(model)] as const), [OTHER, 'Other…']]}
    onChange={(id) => {
      const chosen = offered.find((model) => model.id === id)
      update(chosen ? fromAvailableModel(draft, chosen) : { model: '', input: '', output: '' })
    }}
  />
)

function ClaudeFields(props: FieldGroupProps) {
  const { draft, isKnown, update, setListed } = props
  // A typed id can pass through a listed one, such as an alias on the way to its dated version.
  const [typedId, setTypedId] = useState<string | null>(null)
  return (
    <>
      <KeyField {...props} required />
      <ListModelsButton draft={draft} onListed={setListed} />
      <ModelSelect {...props} label="Model" />
      {(!isKnown || typedId === draft.model) && (
        <Field
          label="Model ID"
          value={draft.model}
          onChange={(event) => {
            setTypedId(event.target.value)
            update({ model: event.target.value })
          }}
          className="mono"
          autoComplete="off"
          spellCheck={false}
          required
        />
      )}
      {!isKnown && <PriceFields {...props} />}
      {isKnown && <p className="entry-hint">Prices are per million tokens, about 700,000 words.</p>}
    </>
  )
}

function EndpointFields(props: FieldGroupProps) {
  const { draft, existing, listed, update, setListed } = props
  return (
    <>
      <Field
        label="Name"
        value={draft.name}
        onChange={(event) => update({ name: event.target.value })}
        placeholder="Qwen"
        maxLength={32}
        disabled={existing !== null}
        required
      />
      <Field
        label="Address"
        value={draft.address}
        onChange={(event) => update({ address: event.target.value })}
        className="mono"
        placeholder="http://localhost:11434/v1"
        hint="The base URL of the OpenAI-compatible API. Ollama listens on port 11434, llama.cpp on 8080, vLLM on 8000."
        inputMode="url"
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        required
      />
      <KeyField {...props} required={false} />
      <ListModelsButton draft={draft} onListed={setListed} />
      {listed?.length === 0 && <p className="entry-hint">The server lists no models.</p>}
      {listed !== null && listed.length > 0 && <ModelSelect {...props} label="Available models" />}
      <Field
        label="Model"
        value={draft.model}
        onChange={(event) => update({ model: event.target.value })}
        className="mono"
        placeholder="qwen2.5:7b"
        hint="The model ID on that server."
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        required
      />
      <Field
        label="Context window (tokens)"
        type="number"
        min={1_024}
        max={2_000_000}
        value={draft.context}
        onChange={(event) => update({ context: event.target.value })}
        hint="The context size that the model server is configured for."
        required
      />
      <Checkbox
        label="Supports tool calling"
        hint="Without tool calling, the model can only chat."
        checked={draft.tools}
        onChange={(tools) => update({ tools })}
      />
      <Checkbox
        label="Free to use (self-hosted)"
        checked={draft.free}
        onChange={(free) => update({ free })}
      />
      {!draft.free && <PriceFields {...props} />}
    </>
  )
}

const PriceFields = ({ draft, update }: FieldGroupProps) => (
  <div className="field-row">
    {(['input', 'output'] as const).map((direction) => (
      <Field
        key={direction}
        label={
          direction === 'input'
            ? 'Input price (USD per million tokens)'
            : 'Output price (USD per million tokens)'
        }
        type="number"
        min={0}
        max={10_000}
        step="any"
        value={draft[direction]}
        onChange={(event) => update({ [direction]: event.target.value })}
        required={draft.dailyTokens === '' || draft.input !== '' || draft.output !== ''}
      />
    ))}
  </div>
)
