import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { LITERAL_INPUT } from '../../../components/forms/literalInput.ts'
import { Select } from '../../../components/forms/Select.tsx'
import { Details } from '../../../components/layout/Details.tsx'
import type { SpeechServerView } from '../../../contract/rest.gen.ts'
import { type SpeechServerKind, saveSpeechServer } from './api.ts'
import { findSpeechApi, PRICE_UNITS, SPEECH_APIS } from './speechApis.ts'

interface Props {
  readonly kind: SpeechServerKind
  readonly saved: SpeechServerView | null
  readonly onDone: () => void
  readonly onCancel: () => void
}

/** The server tests the connection before saving it. */
export function SpeechServerForm({ kind, saved, onDone, onCancel }: Props) {
  const [option, setOption] = useState(findSpeechApi(kind, saved?.api))
  const [address, setAddress] = useState(saved?.address ?? '')
  const [model, setModel] = useState(saved?.model ?? '')
  const [voice, setVoice] = useState(saved?.voice ?? '')
  const [price, setPrice] = useState(saved?.price ? String(saved.price) : '')
  const [key, setKey] = useState('')
  const [deletesKey, setDeletesKey] = useState(false)
  const save = useMutation({
    mutationFn: () =>
      saveSpeechServer(kind, {
        address,
        api: option.api,
        model: option.defaultModel ? model : null,
        voice: option.voice ? voice : null,
        price: Number(price),
        key: deletesKey ? '' : key || null,
      }),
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
        label="Server type"
        value={option.api}
        options={SPEECH_APIS[kind].map(({ api, label }) => [api, label] as const)}
        onChange={(api) => {
          setOption(findSpeechApi(kind, api))
          // Each type has its own names.
          setModel('')
          setVoice('')
        }}
      />
      <Field
        {...LITERAL_INPUT}
        label="Address"
        hint={
          kind === 'speech-to-text'
            ? 'This server receives what users say to Jarvis.'
            : 'This server receives the answers and alerts that are read aloud.'
        }
        placeholder={option.exampleAddress}
        inputMode="url"
        maxLength={300}
        required
        value={address}
        onChange={(event) => setAddress(event.target.value)}
      />
      {option.voice && (
        <Field
          {...LITERAL_INPUT}
          label={option.voice.label}
          placeholder={option.voice.defaultName}
          maxLength={100}
          required={!option.voice.defaultName}
          value={voice}
          onChange={(event) => setVoice(event.target.value)}
        />
      )}
      <Field
        {...LITERAL_INPUT}
        label="API key (optional)"
        type="password"
        hint={saved?.hasKey ? 'Leave empty to keep the saved key.' : undefined}
        maxLength={1_000}
        disabled={deletesKey}
        value={key}
        onChange={(event) => setKey(event.target.value)}
      />
      {saved?.hasKey && (
        <Checkbox label="Delete the saved key" checked={deletesKey} onChange={setDeletesKey} />
      )}
      <Details title={option.defaultModel ? 'Model and price' : 'Price'}>
        {option.defaultModel && (
          <Field
            {...LITERAL_INPUT}
            label="Model"
            placeholder={option.defaultModel}
            maxLength={100}
            value={model}
            onChange={(event) => setModel(event.target.value)}
          />
        )}
        <Field
          label={`Price (USD ${PRICE_UNITS[kind]})`}
          hint="Counts towards the spending caps."
          type="number"
          step="any"
          placeholder="0"
          value={price}
          onChange={(event) => setPrice(event.target.value)}
        />
      </Details>
    </Form>
  )
}
