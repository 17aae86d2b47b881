import type { ReactNode } from 'react'
import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { hasOtherOrigin, SecretField } from '../../components/forms/SecretField.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { Details } from '../../components/layout/Details.tsx'
import type { ModelsView, ModelView, ProviderPresetView } from '../../contract/rest.gen.ts'
import { useSettingsForm } from '../../hooks/useSettingsForm.ts'
import { describeError } from '../../lib/api/errors.ts'
import { refetchQuery } from '../../lib/api/queryClient.ts'
import { AdvancedModelFields } from './AdvancedModelFields.tsx'
import { addModel, modelsQuery, updateModel } from './api.ts'
import { ModelPicker } from './ModelPicker.tsx'
import { createModelFormValues, toModelRequest } from './modelFormValues.ts'

interface Props {
  readonly view: ModelsView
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

const BACKGROUND_HINT =
  'The model may receive logs, configuration and command output for automatic investigations, summaries and standing requests.'

const LABELS = {
  key: 'API key',
  workspaceId: 'Workspace ID',
  background: 'Allow background work',
  hide: 'Hide names',
  inputPerMillion: 'Input price',
  outputPerMillion: 'Output price',
  cacheReadPerMillion: 'Cached input price',
}

/** Adds or changes a model. The server tests the model before saving it. */
export function ModelForm({ view, existing = null, children, prepare, onDone, ...navigation }: Props) {
  const hasClaude = view.models.some(({ kind }) => kind === 'claude')
  const providers = view.providers.filter(({ id, kind }) =>
    existing ? id === existing.provider : kind !== 'claude' || !hasClaude,
  )
  const createDraft = (model: ModelView | null, id?: string) => {
    const preset = providers.find((candidate) => candidate.id === id) ?? (providers[0] as ProviderPresetView)
    return createModelFormValues(preset, model, view.models)
  }
  const form = useSettingsForm({
    stored: existing,
    toValues: (stored) => createDraft(stored),
    save: async (values, loaded) => {
      const model = toModelRequest(values)
      await prepare?.()
      await (loaded ? updateModel(loaded.name, model, loaded.version) : addModel(model))
    },
    reload: async () => {
      const { models } = await refetchQuery(modelsQuery)
      // A conflict of a new model comes from `prepare`.
      return existing && models.find(({ name }) => name === existing.name)
    },
    onSaved: onDone,
    keep: ({ key, address }) => (key ? { address } : {}),
    labels: LABELS,
  })
  const { values: draft, update } = form
  const { provider } = draft
  const isHosted = provider.keyPage !== null
  const textInput = (field: 'name' | 'address' | 'workspaceId') => ({
    value: draft[field],
    onChange: (event: { target: { value: string } }) => update({ [field]: event.target.value }),
    autoComplete: 'off',
    autoCapitalize: 'none',
    spellCheck: false,
  })
  const nameField = !existing && provider.kind !== 'claude' && (
    <Field label="Name" {...textInput('name')} maxLength={32} required={provider.name === null} />
  )
  return (
    <Form
      submitLabel={existing ? 'Save' : 'Add model'}
      busyLabel="Testing the model…"
      busy={form.isSaving}
      error={form.error}
      onSubmit={() => form.submit()}
      {...navigation}
    >
      <Select
        label="Provider"
        value={provider.id}
        options={providers.map(({ id, label }) => [id, label] as const)}
        disabled={existing !== null}
        onChange={(id) => {
          // The key of one provider must not be sent to another.
          update(createDraft(existing, id))
          form.clearError()
        }}
      />
      {provider.name === null && nameField}
      {!isHosted && (
        <Field
          label="Address"
          {...textInput('address')}
          className="mono"
          placeholder="http://localhost:8000/v1"
          hint="As seen from the Jarvis server."
          inputMode="url"
          required
        />
      )}
      <SecretField
        label={isHosted ? 'API key' : 'API key (optional)'}
        noun="key"
        isSaved={form.loaded?.hasKey ?? false}
        isOutdated={hasOtherOrigin(form.loaded?.address, draft.address)}
        hint={isHosted && `Create a key at ${provider.keyPage}`}
        required={isHosted}
        value={draft.key}
        onChange={(key) => update({ key })}
      />
      <ModelPicker key={provider.id} draft={draft} update={update} />
      <Checkbox
        label="Allow background work"
        hint={
          isHosted ? BACKGROUND_HINT : `${BACKGROUND_HINT} A free model on your private network always may.`
        }
        checked={draft.background}
        onChange={(background) => update({ background })}
      />
      {children}
      <Details title="Advanced">
        {provider.name !== null && nameField}
        {provider.kind === 'claude' && (
          <Field
            label="Workspace ID"
            {...textInput('workspaceId')}
            className="mono"
            hint="Only for a key that can reach several workspaces."
          />
        )}
        <AdvancedModelFields draft={draft} update={update} />
      </Details>
      {(draft.skipTest || describeError(form.error).code === 'MODEL_SILENT') && (
        <Checkbox
          label="Save even though the test failed"
          checked={draft.skipTest}
          onChange={(skipTest) => update({ skipTest })}
        />
      )}
    </Form>
  )
}
