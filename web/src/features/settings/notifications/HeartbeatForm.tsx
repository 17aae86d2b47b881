import { useState } from 'react'
import { updateHeartbeat, updateNotificationSettings } from './api.ts'
import type { HeartbeatView, NotificationSettings } from '../../../contract/rest.gen.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import { StatusIcon } from '../../../components/StatusIcon.tsx'

interface Props {
  readonly heartbeat: HeartbeatView
  readonly settings: NotificationSettings
  readonly onChange: () => void
}

/** Somebody outside notices when this server itself is dead. */
export function HeartbeatForm({ heartbeat, settings, onChange }: Props) {
  const { busy, refusal, run } = useOrder()
  const [address, setAddress] = useState('')
  const [minutes, setMinutes] = useState(String(settings.heartbeatMinutes))
  const { isSet, last } = heartbeat
  const save = (to: string | null | undefined) =>
    run(async () => {
      if (Number(minutes) !== settings.heartbeatMinutes) {
        await updateNotificationSettings({ ...settings, heartbeatMinutes: Number(minutes) })
      }
      if (to !== undefined) {
        await updateHeartbeat(to)
      }
    }).then((ok) => {
      if (!ok) {
        return
      }
      setAddress('')
      onChange()
    })
  return (
    <section className="settings-block">
      <h2>Heartbeat (dead-man’s switch)</h2>
      <p>
        A service such as Healthchecks or Uptime Kuma gives you an address that has to be called every few
        minutes, and tells you when nobody calls any more.
      </p>
      {last && (
        <p role="status">
          <StatusIcon shape={last.taken ? 'disc' : 'triangle'} tone={last.taken ? 'good' : 'warn'} />{' '}
          {formatTimestamp(last.at)}: {last.said}
        </p>
      )}
      <Form
        submitLabel="Save the address"
        busyLabel="Saving…"
        busy={busy}
        canSubmit={address !== '' || Number(minutes) !== settings.heartbeatMinutes}
        error={refusal}
        onSubmit={() => save(address.trim() || undefined)}
        extraActions={
          isSet && (
            <button type="button" className="btn btn-danger" disabled={busy} onClick={() => void save(null)}>
              Stop calling it
            </button>
          )
        }
      >
        <div className="entry-pair">
          <Field
            label="Address to call"
            type="password"
            value={address}
            onChange={(event) => setAddress(event.target.value)}
            className="mono-field"
            placeholder="https://hc-ping.com/…"
            hint={isSet ? 'Empty keeps the one that is there.' : 'Whoever knows it could call it too.'}
            autoComplete="off"
            spellCheck={false}
          />
          <Field
            label="Every, in minutes"
            type="number"
            min={1}
            max={1_440}
            value={minutes}
            onChange={(event) => setMinutes(event.target.value)}
            required
          />
        </div>
      </Form>
    </section>
  )
}
