import { useState } from 'react'
import { updateNotificationSettings } from './api.ts'
import type { NotificationSettings } from '../../../contract/rest.gen.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import { toTimeOfDay } from './timeOfDay.ts'

interface Props {
  readonly settings: NotificationSettings
  readonly onChange: () => void
}

/** When people hear of things, and where the links in messages lead. */
export function ScheduleForm({ settings, onChange }: Props) {
  const { busy, refusal, run } = useOrder()
  const [draft, setDraft] = useState(settings)
  const set = (change: Partial<NotificationSettings>) => setDraft((now) => ({ ...now, ...change }))
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone
  const send = () => run(async () => void (await updateNotificationSettings(draft))).then((ok) => ok && onChange())
  return (
    <section className="settings-block">
      <h2>Times and links</h2>
      <Form
        submitLabel="Save the times"
        busyLabel="Saving…"
        busy={busy}
        canSubmit={JSON.stringify(draft) !== JSON.stringify(settings)}
        error={refusal}
        onSubmit={send}
      >
        <div className="entry-pair">
          <Field
            label="Daily digest at"
            type="time"
            value={draft.digestAt?.slice(0, 5) ?? ''}
            onChange={(event) => set({ digestAt: toTimeOfDay(event.target.value) })}
            hint="Empty for none."
          />
          <Field
            label="Time zone"
            value={draft.timeZone ?? ''}
            onChange={(event) => set({ timeZone: event.target.value || null })}
            placeholder={zone}
            hint={`Yours is ${zone}. Empty for that of the server.`}
            maxLength={64}
            autoComplete="off"
            spellCheck={false}
          />
        </div>
        <div className="entry-pair">
          <Field
            label="Wait for the outcome, in seconds"
            type="number"
            min={0}
            max={600}
            value={draft.groupSeconds}
            onChange={(event) => set({ groupSeconds: Number(event.target.value) })}
            hint="So that one mail tells of a crash and its end."
            required
          />
          <Field
            label="Remind after, in hours"
            type="number"
            min={0}
            max={168}
            value={draft.reminderHours}
            onChange={(event) => set({ reminderHours: Number(event.target.value) })}
            hint="Of what lasts and nobody has taken on; 0 for never."
            required
          />
        </div>
        <Field
          label="Address of this server"
          value={draft.address ?? ''}
          onChange={(event) => set({ address: event.target.value || null })}
          className="mono-field"
          placeholder={location.origin}
          hint="Where the links in messages lead: as your phone reaches it."
          inputMode="url"
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
        />
      </Form>
    </section>
  )
}
