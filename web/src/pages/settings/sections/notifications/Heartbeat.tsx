import { useState } from 'react'
import { setHeartbeat, setNotifications } from '../../../../api/notifications.ts'
import type { HeartbeatView, NotificationSettings } from '../../../../contract/rest.gen.ts'
import { useOrder } from '../../../../hub/useOrder.ts'
import { moment } from '../../../../lib/format.ts'
import { Field } from '../../../../ui/Field.tsx'
import { Form } from '../../../../ui/Form.tsx'
import { Mark } from '../../../../ui/Mark.tsx'

interface Props {
  readonly heartbeat: HeartbeatView
  readonly settings: NotificationSettings
  readonly onChange: () => void
}

/** Somebody outside notices when this server itself is dead. */
export function Heartbeat({ heartbeat, settings, onChange }: Props) {
  const { busy, refusal, run } = useOrder()
  const [address, setAddress] = useState('')
  const [minutes, setMinutes] = useState(String(settings.heartbeatMinutes))
  const { isSet, last } = heartbeat
  const save = (to: string | null | undefined) =>
    run(async () => {
      if (Number(minutes) !== settings.heartbeatMinutes) {
        await setNotifications({ ...settings, heartbeatMinutes: Number(minutes) })
      }
      if (to !== undefined) {
        await setHeartbeat(to)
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
          <Mark shape={last.taken ? 'disc' : 'triangle'} tone={last.taken ? 'good' : 'warn'} />{' '}
          {moment(last.at)}: {last.said}
        </p>
      )}
      <Form
        action="Save the address"
        doing="Saving…"
        busy={busy}
        ready={address !== '' || Number(minutes) !== settings.heartbeatMinutes}
        refusal={refusal}
        onSend={() => save(address.trim() || undefined)}
        other={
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
