import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { LITERAL_INPUT } from '../../components/forms/literalInput.ts'
import { SecretField, type SecretInput, toSecretRequest } from '../../components/forms/SecretField.tsx'
import { Select } from '../../components/forms/Select.tsx'
import type { SearchEngineKind, WebSearchView } from '../../contract/rest.gen.ts'
import { useSettingsForm } from '../../hooks/useSettingsForm.ts'
import { refetchQuery } from '../../lib/api/queryClient.ts'
import type { Versioned } from '../../lib/api/versions.ts'
import { saveWebSearch, webSearchQuery } from './api.ts'

export const ENGINE_NAMES: Readonly<Record<SearchEngineKind, string>> = {
  brave: 'Brave Search',
  searXng: 'SearXNG',
}

interface Props {
  readonly view: Versioned<WebSearchView>
  readonly onDone: () => void
  readonly onCancel: () => void
}

/** The server tests the engine before saving it. */
export function SearchEngineForm({ view, onDone, onCancel }: Props) {
  const form = useSettingsForm({
    stored: view,
    toValues: ({ current }) => ({
      engine: current?.engine ?? 'brave',
      address: current?.engine === 'searXng' ? current.address : '',
      key: '' as SecretInput,
    }),
    save: async ({ engine, address, key }, { version }) => {
      await saveWebSearch(
        engine === 'brave' ? { engine, key: toSecretRequest(key) } : { engine, address },
        version,
      )
    },
    reload: () => refetchQuery(webSearchQuery),
    onSaved: onDone,
    // The other fields belong to the engine.
    keep: ({ engine, address }) => ({ engine, address }),
    labels: { key: 'API key' },
  })
  const { engine, address, key } = form.values
  return (
    <Form
      submitLabel="Test and save"
      busyLabel="Testing…"
      busy={form.isSaving}
      error={form.error}
      onSubmit={() => form.submit()}
      onCancel={onCancel}
    >
      <Select
        label="Engine"
        hint="It receives the assistant’s search queries."
        value={engine}
        options={Object.entries(ENGINE_NAMES)}
        onChange={(value) => {
          form.clearError()
          form.update({ engine: value === 'brave' ? 'brave' : 'searXng' })
        }}
      />
      {engine === 'brave' ? (
        <SecretField
          label="API key"
          noun="key"
          isSaved={form.loaded.current?.hasKey ?? false}
          hint="Create one at brave.com/search/api."
          maxLength={1_000}
          required
          value={key}
          onChange={(value) => form.update({ key: value })}
        />
      ) : (
        <Field
          {...LITERAL_INPUT}
          label="Address"
          hint="SearXNG needs the json format in its settings.yml."
          placeholder="https://searx.example"
          inputMode="url"
          maxLength={300}
          required
          value={address}
          onChange={(event) => form.update({ address: event.target.value })}
        />
      )}
    </Form>
  )
}
