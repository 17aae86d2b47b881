import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Details } from '../../components/layout/Details.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import type { NotificationsView } from '../../contract/rest.gen.ts'
import { useSettingsForm } from '../../hooks/useSettingsForm.ts'
import { setQueryData } from '../../lib/api/queryClient.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { notificationsQuery, updateHeartbeat } from './api.ts'
import { NOTIFICATION_EDITING, saveNotificationSettings } from './notificationEditing.ts'

/** Configures the heartbeat that lets an external service detect a Jarvis outage. */
export function HeartbeatForm({ view }: { readonly view: NotificationsView }) {
  const { isSet, last } = view.heartbeat
  const form = useSettingsForm({
    ...NOTIFICATION_EDITING,
    stored: view,
    toValues: ({ settings }) => ({ url: '', heartbeatMinutes: String(settings.heartbeatMinutes) }),
    save: async (values, loaded, action: 'save' | 'disable') => {
      const heartbeatMinutes = Number(values.heartbeatMinutes)
      const isSameInterval = heartbeatMinutes === loaded.settings.heartbeatMinutes
      const saved = isSameInterval ? loaded : await saveNotificationSettings(loaded, { heartbeatMinutes })
      const url = action === 'disable' ? null : values.url.trim()
      return url === '' ? saved : setQueryData(notificationsQuery, await updateHeartbeat(url))
    },
  })
  return (
    <Panel title="Heartbeat (dead-man’s switch)">
      <p className="dim">
        A service such as Healthchecks or Uptime Kuma alerts you when Jarvis stops calling it.
      </p>
      {last && (
        <p role="status">
          <StatusIcon shape={last.accepted ? 'disc' : 'triangle'} tone={last.accepted ? 'good' : 'warn'} />{' '}
          {formatTimestamp(last.at)}: {last.response}
        </p>
      )}
      <Details title={isSet ? 'Edit heartbeat' : 'Set up heartbeat'}>
        <Form
          submitLabel="Save heartbeat"
          busyLabel="Saving…"
          busy={form.isSaving}
          canSubmit={form.isChanged}
          error={form.error}
          onSubmit={() => form.submit('save')}
          extraActions={
            isSet && (
              <button
                type="button"
                className="btn btn-danger"
                disabled={form.isSaving}
                onClick={() => form.submit('disable')}
              >
                Disable heartbeat
              </button>
            )
          }
        >
          <div className="field-row">
            <Field
              label="Heartbeat URL"
              type="password"
              value={form.values.url}
              onChange={(event) => form.update({ url: event.target.value })}
              className="mono"
              placeholder="https://hc-ping.com/…"
              hint={isSet ? 'Leave empty to keep the saved URL.' : 'Keep this URL secret.'}
              autoComplete="off"
              spellCheck={false}
            />
            <Field
              label="Interval (minutes)"
              type="number"
              min={1}
              max={1_440}
              value={form.values.heartbeatMinutes}
              onChange={(event) => form.update({ heartbeatMinutes: event.target.value })}
              required
            />
          </div>
        </Form>
      </Details>
    </Panel>
  )
}
