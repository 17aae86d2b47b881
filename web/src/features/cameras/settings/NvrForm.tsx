import { useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { LITERAL_INPUT } from '../../../components/forms/literalInput.ts'
import {
  hasOtherOrigin,
  SecretField,
  type SecretInput,
  toSecretRequest,
} from '../../../components/forms/SecretField.tsx'
import type { NvrView } from '../../../contract/rest.gen.ts'
import { useSettingsForm } from '../../../hooks/useSettingsForm.ts'
import { describeError } from '../../../lib/api/errors.ts'
import { refetchQuery } from '../../../lib/api/queryClient.ts'
import { UNSAVED_VERSION } from '../../../lib/api/versions.ts'
import { cameraSettingsQuery, type ServerConnection, updateNvr } from '../api.ts'

interface Draft {
  readonly address: string
  readonly user: string
  readonly password: SecretInput
  readonly fingerprint: string
}

interface SavedConnection {
  readonly address: string
  readonly user: string | null
  readonly fingerprint: string | null
}

const toDraft = (saved: SavedConnection | null | undefined): Draft => ({
  address: saved?.address ?? '',
  user: saved?.user ?? '',
  password: '',
  fingerprint: saved?.fingerprint ?? '',
})

/** Without a user the password is cleared. An empty field keeps the stored password. */
const toConnection = ({ address, user, password, fingerprint }: Draft): ServerConnection => ({
  address,
  user: user || null,
  password: user === '' ? '' : toSecretRequest(password),
  fingerprint: fingerprint || null,
})

interface Props {
  readonly saved: NvrView | null
  readonly onDone: () => void
  readonly onCancel: () => void
}

const toValues = (saved: NvrView | null) => ({
  nvr: toDraft(saved),
  broker: toDraft(saved?.broker),
  topic: saved?.broker?.topic ?? 'frigate',
})

export function NvrForm({ saved, onDone, onCancel }: Props) {
  const [skipTest, setSkipTest] = useState(false)
  const form = useSettingsForm({
    stored: saved,
    toValues,
    save: ({ nvr, broker, topic }, loaded) =>
      updateNvr(
        {
          ...toConnection(nvr),
          broker: broker.address.trim() ? { ...toConnection(broker), topic } : null,
          skipTest,
        },
        loaded?.version ?? UNSAVED_VERSION,
      ),
    reload: async () => (await refetchQuery(cameraSettingsQuery)).nvr,
    onSaved: onDone,
    keep: ({ nvr, broker }) => ({ ...(nvr.password ? { nvr } : {}), ...(broker.password ? { broker } : {}) }),
    labels: { nvr: 'Frigate', 'broker-password': 'Broker password' },
  })
  const { nvr, broker, topic } = form.values
  return (
    <Form
      submitLabel="Connect"
      busyLabel="Connecting…"
      busy={form.isSaving}
      error={form.error}
      onSubmit={() => form.submit()}
      onCancel={onCancel}
    >
      <ConnectionFields
        serverName="Frigate"
        draft={nvr}
        hasPassword={form.loaded?.hasPassword ?? false}
        savedAddress={form.loaded?.address}
        example="http://frigate.lan:5000"
        hint="Port 5000 has no authentication. Port 8971 needs https:// and a password."
        required
        onChange={(draft) => form.update({ nvr: draft })}
      />
      <details open={broker.address !== ''}>
        <summary>MQTT broker (optional)</summary>
        <div className="form">
          <p className="entry-hint">
            Use Frigate’s broker for instant events. Without it, Jarvis polls every 5 seconds.
          </p>
          <ConnectionFields
            serverName="Broker"
            draft={broker}
            hasPassword={form.loaded?.broker?.hasPassword ?? false}
            savedAddress={form.loaded?.broker?.address}
            example="mqtts://broker.lan:8883"
            onChange={(draft) => form.update({ broker: draft })}
          />
          <Field
            label="Topic"
            value={topic}
            onChange={(event) => form.update({ topic: event.target.value })}
            hint="Frigate’s topic_prefix."
            maxLength={100}
          />
        </div>
      </details>
      {describeError(form.error).code === 'CAMERAS_SILENT' && (
        <Checkbox
          label="Save even though the test failed"
          checked={skipTest}
          onChange={(checked) => setSkipTest(checked)}
        />
      )}
    </Form>
  )
}

interface FieldsProps {
  readonly serverName: string
  readonly draft: Draft
  readonly hasPassword: boolean
  readonly savedAddress: string | undefined
  readonly example: string
  readonly hint?: string
  readonly required?: boolean
  readonly onChange: (draft: Draft) => void
}

function ConnectionFields({
  serverName,
  draft,
  hasPassword,
  savedAddress,
  example,
  hint,
  required = false,
  onChange,
}: FieldsProps) {
  const encrypted = /^(https|mqtts):/.test(draft.address)
  return (
    <>
      <Field
        {...LITERAL_INPUT}
        label={`${serverName} address`}
        value={draft.address}
        onChange={(event) => onChange({ ...draft, address: event.target.value })}
        placeholder={example}
        hint={hint}
        maxLength={300}
        required={required}
      />
      <Field
        {...LITERAL_INPUT}
        label={`${serverName} user (optional)`}
        value={draft.user}
        onChange={(event) => onChange({ ...draft, user: event.target.value })}
        maxLength={100}
      />
      <SecretField
        label={`${serverName} password`}
        noun="password"
        isSaved={hasPassword}
        isOutdated={draft.user !== '' && hasOtherOrigin(savedAddress, draft.address)}
        value={draft.password}
        onChange={(password) => onChange({ ...draft, password })}
        maxLength={500}
      />
      {encrypted && (
        <Field
          {...LITERAL_INPUT}
          label={`${serverName} certificate fingerprint`}
          value={draft.fingerprint}
          onChange={(event) => onChange({ ...draft, fingerprint: event.target.value })}
          hint="Only for a self-signed certificate. The connection test reports it."
          maxLength={200}
        />
      )}
    </>
  )
}
