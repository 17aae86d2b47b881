import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { LITERAL_INPUT } from '../../components/forms/literalInput.ts'
import { Select } from '../../components/forms/Select.tsx'
import type { SearchEngineKind, SearchEngineView } from '../../contract/rest.gen.ts'
import { saveWebSearch } from './api.ts'

export const ENGINE_NAMES: Readonly<Record<SearchEngineKind, string>> = {
  brave: 'Brave Search',
  searXng: 'SearXNG',
}

interface Props {
  readonly saved: SearchEngineView | null
  readonly onDone: () => void
  readonly onCancel: () => void
}

/** The server tests the engine before saving it. */
export function SearchEngineForm({ saved, onDone, onCancel }: Props) {
  const [engine, setEngine] = useState(saved?.engine ?? 'brave')
  const [address, setAddress] = useState(saved?.engine === 'searXng' ? saved.address : '')
  const [key, setKey] = useState('')
  const save = useMutation({
    mutationFn: () => saveWebSearch(engine === 'brave' ? { engine, key: key || null } : { engine, address }),
    onSuccess: onDone,
  })
  return (
    <Form
      submitLabel="Test and save"
      busyLabel="Testing…"
      busy={save.isPending}
      error={save.error}
      onSubmit={() => save.mutate()}
      onCancel={onCancel}
    >
      <Select
        label="Engine"
        hint="It receives the assistant’s search queries."
        value={engine}
        options={Object.entries(ENGINE_NAMES)}
        onChange={(value) => {
          save.reset()
          setEngine(value === 'brave' ? 'brave' : 'searXng')
        }}
      />
      {engine === 'brave' ? (
        <Field
          {...LITERAL_INPUT}
          key="key"
          label="API key"
          type="password"
          hint={saved?.hasKey ? 'Leave empty to keep the saved key.' : 'Create one at brave.com/search/api.'}
          maxLength={1_000}
          required={!saved?.hasKey}
          value={key}
          onChange={(event) => setKey(event.target.value)}
        />
      ) : (
        <Field
          {...LITERAL_INPUT}
          key="address"
          label="Address"
          hint="SearXNG needs the json format in its settings.yml."
          placeholder="https://searx.example"
          inputMode="url"
          maxLength={300}
          required
          value={address}
          onChange={(event) => setAddress(event.target.value)}
        />
      )}
    </Form>
  )
}
