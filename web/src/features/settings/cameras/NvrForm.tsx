import { useState } from 'react'
import { type ServerConnection, updateNvr } from '../../cameras/api.ts'
import type { NvrView } from '../../../contract/rest.gen.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'

interface Draft {
  readonly address: string
  readonly user: string
  readonly password: string
  readonly fingerprint: string
}

interface Kept {
  readonly address: string
  readonly user: string | null
  readonly fingerprint: string | null
}

const draftOf = (before: Kept | null | undefined): Draft => ({
  address: before?.address ?? '',
  user: before?.user ?? '',
  password: '',
  fingerprint: before?.fingerprint ?? '',
})

/** Without a user there is no password; an empty field keeps the one that is there. */
const placeOf = ({ address, user, password, fingerprint }: Draft): ServerConnection => ({
  address,
  user: user || null,
  password: user === '' ? '' : password || null,
  fingerprint: fingerprint || null,
})

interface Props {
  readonly before: NvrView | null
  readonly onDone: () => void
  readonly onCancel: () => void
}

export function NvrForm({ before, onDone, onCancel }: Props) {
  const { busy, refusal, run } = useOrder()
  const [nvr, setPlace] = useState(draftOf(before))
  const [broker, setBroker] = useState(draftOf(before?.broker))
  const [topic, setTopic] = useState(before?.broker?.topic ?? 'frigate')
  const [untried, setUntried] = useState(false)
  const send = () =>
    run(() =>
      updateNvr({
        ...placeOf(nvr),
        broker: broker.address.trim() ? { ...placeOf(broker), topic } : null,
        untried,
      }),
    ).then((ok) => ok && onDone())
  return (
    <Form submitLabel="Connect" busyLabel="Asking it…" busy={busy} error={refusal} onSubmit={send} onCancel={onCancel}>
      <PlaceFields
        of="Frigate"
        draft={nvr}
        kept={before?.hasPassword ?? false}
        example="http://frigate.lan:5000"
        hint="Port 5000 wants no password, for your own network; port 8971 does, with https://."
        required
        onChange={setPlace}
      />
      <details open={broker.address !== ''}>
        <summary>A broker (MQTT) tells at once what happens</summary>
        <div className="form">
          <p className="entry-hint">
            The one that Frigate itself is set up with. Without it Frigate is asked every five seconds.
          </p>
          <PlaceFields
            of="the broker"
            draft={broker}
            kept={before?.broker?.hasPassword ?? false}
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
      {refusal?.code === 'CAMERAS_SILENT' && (
        <label className="tick">
          <input type="checkbox" checked={untried} onChange={(event) => setUntried(event.target.checked)} />
          <span>Keep it though it does not answer now.</span>
        </label>
      )}
    </Form>
  )
}

interface FieldsProps {
  readonly of: string
  readonly draft: Draft
  readonly kept: boolean
  readonly example: string
  readonly hint?: string
  readonly required?: boolean
  readonly onChange: (draft: Draft) => void
}

function PlaceFields({ of, draft, kept, example, hint, required = false, onChange }: FieldsProps) {
  const plain = { className: 'mono-field', autoComplete: 'off', autoCapitalize: 'none', spellCheck: false }
  const encrypted = /^(https|mqtts):/.test(draft.address)
  return (
    <>
      <Field
        {...plain}
        label={`Address of ${of}`}
        value={draft.address}
        onChange={(event) => onChange({ ...draft, address: event.target.value })}
        placeholder={example}
        hint={hint}
        maxLength={300}
        required={required}
      />
      <div className="entry-pair">
        <Field
          {...plain}
          label={`User at ${of}, if it wants one`}
          value={draft.user}
          onChange={(event) => onChange({ ...draft, user: event.target.value })}
          maxLength={100}
        />
        <Field
          {...plain}
          label={`Password at ${of}`}
          type="password"
          value={draft.password}
          onChange={(event) => onChange({ ...draft, password: event.target.value })}
          hint={kept ? 'Empty keeps the one that is there.' : undefined}
          maxLength={500}
        />
      </div>
      {encrypted && (
        <Field
          {...plain}
          label={`Fingerprint of the certificate of ${of}`}
          value={draft.fingerprint}
          onChange={(event) => onChange({ ...draft, fingerprint: event.target.value })}
          hint="Only for a certificate that no authority vouches for; it is told when you connect."
          maxLength={200}
        />
      )}
    </>
  )
}
