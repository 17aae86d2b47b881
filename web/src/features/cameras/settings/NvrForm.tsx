import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { LITERAL_INPUT } from '../../../components/forms/literalInput.ts'
import type { NvrView } from '../../../contract/rest.gen.ts'
import { describeError } from '../../../lib/api/errors.ts'
import { type ServerConnection, updateNvr } from '../api.ts'

interface Draft {
  readonly address: string
  readonly user: string
  readonly password: string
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
  password: user === '' ? '' : password || null,
  fingerprint: fingerprint || null,
})

interface Props {
  readonly saved: NvrView | null
  readonly onDone: () => void
  readonly onCancel: () => void
}

export function NvrForm({ saved, onDone, onCancel }: Props) {
  const save = useMutation({ mutationFn: updateNvr, onSuccess: onDone })
  const [nvr, setNvr] = useState(toDraft(saved))
  const [broker, setBroker] = useState(toDraft(saved?.broker))
  const [topic, setTopic] = useState(saved?.broker?.topic ?? 'frigate')
  const [skipTest, setSkipTest] = useState(false)
  const send = () =>
    save.mutate({
      ...toConnection(nvr),
      broker: broker.address.trim() ? { ...toConnection(broker), topic } : null,
      skipTest,
    })
  return (
    <Form
      submitLabel="Connect"
      busyLabel="Connecting…"
      busy={save.isPending}
      error={save.error}
      onSubmit={send}
      onCancel={onCancel}
    >
      <ConnectionFields
        serverName="Frigate"
        draft={nvr}
        hasPassword={saved?.hasPassword ?? false}
        example="http://frigate.lan:5000"
        hint="Port 5000 has no authentication. Port 8971 needs https:// and a password."
        required
        onChange={setNvr}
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
            hasPassword={saved?.broker?.hasPassword ?? false}
            example="mqtts://broker.lan:8883"
            onChange={setBroker}
          />
          <Field
            label="Topic"
            value={topic}
            onChange={(event) => setTopic(event.target.value)}
            hint="Frigate’s topic_prefix."
            maxLength={100}
          />
        </div>
      </details>
      {describeError(save.error).code === 'CAMERAS_SILENT' && (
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
  readonly example: string
  readonly hint?: string
  readonly required?: boolean
  readonly onChange: (draft: Draft) => void
}

function ConnectionFields({
  serverName,
  draft,
  hasPassword,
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
      <div className="field-row">
        <Field
          {...LITERAL_INPUT}
          label={`${serverName} user (optional)`}
          value={draft.user}
          onChange={(event) => onChange({ ...draft, user: event.target.value })}
          maxLength={100}
        />
        <Field
          {...LITERAL_INPUT}
          label={`${serverName} password`}
          type="password"
          value={draft.password}
          onChange={(event) => onChange({ ...draft, password: event.target.value })}
          hint={hasPassword ? 'Leave empty to keep the current password.' : undefined}
          maxLength={500}
        />
      </div>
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
