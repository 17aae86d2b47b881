import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { LITERAL_INPUT } from '../../../components/forms/literalInput.ts'
import {
  hasOtherOrigin,
  SecretField,
  type SecretInput,
  toSecretRequest,
} from '../../../components/forms/SecretField.tsx'
import { Select } from '../../../components/forms/Select.tsx'
import { Details } from '../../../components/layout/Details.tsx'
import type { SpeechServerView } from '../../../contract/rest.gen.ts'
import { useSettingsForm } from '../../../hooks/useSettingsForm.ts'
import { refetchQuery } from '../../../lib/api/queryClient.ts'
import { UNSAVED_VERSION } from '../../../lib/api/versions.ts'
import { type SpeechServerKind, saveSpeechServer, speechServersQuery } from './api.ts'
import { findSpeechApi, PRICE_UNITS, SPEECH_APIS } from './speechApis.ts'

interface Props {
  readonly kind: SpeechServerKind
  readonly saved: SpeechServerView | null
  readonly onDone: () => void
  readonly onCancel: () => void
}

/** The server tests the connection before saving it. */
export function SpeechServerForm({ kind, saved, onDone, onCancel }: Props) {
  const form = useSettingsForm({
    stored: saved,
    toValues: (stored) => ({
      api: findSpeechApi(kind, stored?.api).api,
      address: stored?.address ?? '',
      model: stored?.model ?? '',
      voice: stored?.voice ?? '',
      price: stored?.price ? String(stored.price) : '',
      key: '' as SecretInput,
    }),
    save: async (values, loaded) => {
      const { defaultModel, voice } = findSpeechApi(kind, values.api)
      const request = {
        ...values,
        model: defaultModel ? values.model : null,
        voice: voice ? values.voice : null,
        price: Number(values.price),
        key: toSecretRequest(values.key),
      }
      await saveSpeechServer(kind, request, loaded?.version ?? UNSAVED_VERSION)
    },
    reload: async () => {
      const { speechToText, textToSpeech } = await refetchQuery(speechServersQuery)
      return kind === 'speech-to-text' ? speechToText : textToSpeech
    },
    onSaved: onDone,
    keep: ({ key, address }) => (key ? { address } : {}),
    labels: { api: 'Server type', key: 'API key' },
  })
  const { address, model, voice, price, key } = form.values
  const option = findSpeechApi(kind, form.values.api)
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
        label="Server type"
        value={option.api}
        options={SPEECH_APIS[kind].map(({ api, label }) => [api, label] as const)}
        // Each type has its own models and voices.
        onChange={(api) => form.update({ api: findSpeechApi(kind, api).api, model: '', voice: '' })}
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
        onChange={(event) => form.update({ address: event.target.value })}
      />
      {option.voice && (
        <Field
          {...LITERAL_INPUT}
          label={option.voice.label}
          placeholder={option.voice.defaultName}
          maxLength={100}
          required={!option.voice.defaultName}
          value={voice}
          onChange={(event) => form.update({ voice: event.target.value })}
        />
      )}
      <SecretField
        label="API key (optional)"
        noun="key"
        isSaved={form.loaded?.hasKey ?? false}
        isOutdated={hasOtherOrigin(form.loaded?.address, address)}
        maxLength={1_000}
        value={key}
        onChange={(value) => form.update({ key: value })}
      />
      <Details title={option.defaultModel ? 'Model and price' : 'Price'}>
        {option.defaultModel && (
          <Field
            {...LITERAL_INPUT}
            label="Model"
            placeholder={option.defaultModel}
            maxLength={100}
            value={model}
            onChange={(event) => form.update({ model: event.target.value })}
          />
        )}
        <Field
          label={`Price (USD ${PRICE_UNITS[kind]})`}
          hint="Counts towards the spending caps."
          type="number"
          step="any"
          placeholder="0"
          value={price}
          onChange={(event) => form.update({ price: event.target.value })}
        />
      </Details>
    </Form>
  )
}
