import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Details } from '../../components/layout/Details.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import type { NotificationsView } from '../../contract/rest.gen.ts'
import { useSettingsForm } from '../../hooks/useSettingsForm.ts'
import { getTimeZone } from '../../lib/timeZone.ts'
import { NOTIFICATION_EDITING, saveNotificationSettings } from './notificationEditing.ts'
import { toTimeOfDay } from './timeOfDay.ts'

/** Notification timing and the base URL of links in messages. */
export function ScheduleForm({ view }: { readonly view: NotificationsView }) {
  const form = useSettingsForm({
    ...NOTIFICATION_EDITING,
    stored: view,
    toValues: ({ settings: { routes, heartbeatMinutes, ...schedule } }) => schedule,
    save: (values, loaded) => saveNotificationSettings(loaded, values),
  })
  const { values: draft, update: updateDraft } = form
  return (
    <Panel title="Schedule and links">
      <Form
        submitLabel="Save schedule"
        busyLabel="Saving…"
        busy={form.isSaving}
        canSubmit={form.isChanged}
        error={form.error}
        onSubmit={() => form.submit()}
      >
        <div className="field-row">
          <Field
            label="Daily digest time"
            type="time"
            value={draft.digestAt?.slice(0, 5) ?? ''}
            onChange={(event) => updateDraft({ digestAt: toTimeOfDay(event.target.value) })}
            hint="Leave empty to send no digest."
          />
          <Field
            label="Time zone"
            value={draft.timeZone ?? ''}
            onChange={(event) => updateDraft({ timeZone: event.target.value || null })}
            placeholder="Server’s time zone"
            hint={`For quiet hours and the times in messages. Yours is ${getTimeZone()}.`}
            maxLength={64}
            autoComplete="off"
            spellCheck={false}
          />
        </div>
        <Checkbox
          label="Send the weekly report by e-mail"
          checked={draft.weeklyReport ?? false}
          onChange={(weeklyReport) => updateDraft({ weeklyReport })}
          hint="On Mondays, at the digest time or at 08:00."
        />
        <Field
          label="Jarvis URL"
          value={draft.address ?? ''}
          onChange={(event) => updateDraft({ address: event.target.value || null })}
          className="mono"
          placeholder={location.origin}
          hint="For links in messages. Your phone must be able to reach it."
          inputMode="url"
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
        />
        <Details title="Grouping and reminders">
          <div className="field-row">
            <Field
              label="Grouping delay (seconds)"
              type="number"
              min={0}
              max={600}
              value={draft.groupSeconds}
              onChange={(event) => updateDraft({ groupSeconds: Number(event.target.value) })}
              hint="Lets one e-mail report both a problem and its resolution."
              required
            />
            <Field
              label="Reminder interval (hours)"
              type="number"
              min={0}
              max={168}
              value={draft.reminderHours}
              onChange={(event) => updateDraft({ reminderHours: Number(event.target.value) })}
              hint="Repeat unacknowledged alerts (0 = never)"
              required
            />
          </div>
        </Details>
      </Form>
    </Panel>
  )
}
