import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Details } from '../../components/layout/Details.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import type { HeartbeatView, NotificationSettings } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { updateHeartbeat, updateNotificationSettings } from './api.ts'

interface Props {
  readonly heartbeat: HeartbeatView
  readonly settings: NotificationSettings
}

/** Configures the heartbeat that lets an external service detect a Jarvis outage. */
export function HeartbeatForm({ heartbeat, settings }: Props) {
  const client = useQueryClient()
  const [address, setAddress] = useState('')
  const [minutes, setMinutes] = useState(String(settings.heartbeatMinutes))
  const { isSet, last } = heartbeat
  const save = useMutation({
    // Undefined keeps the saved URL and null removes it.
    mutationFn: async (url: string | null | undefined) => {
      if (Number(minutes) !== settings.heartbeatMinutes) {
        await updateNotificationSettings({ ...settings, heartbeatMinutes: Number(minutes) })
      }
      if (url !== undefined) {
        await updateHeartbeat(url)
      }
    },
    onSuccess: () => setAddress(''),
    onSettled: () => client.invalidateQueries({ queryKey: ['notifications'] }),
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
          busy={save.isPending}
          canSubmit={address !== '' || Number(minutes) !== settings.heartbeatMinutes}
          error={save.error}
          onSubmit={() => save.mutate(address.trim() || undefined)}
          extraActions={
            isSet && (
              <button
                type="button"
                className="btn btn-danger"
                disabled={save.isPending}
                onClick={() => save.mutate(null)}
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
              value={address}
              onChange={(event) => setAddress(event.target.value)}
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
              value={minutes}
              onChange={(event) => setMinutes(event.target.value)}
              required
            />
          </div>
        </Form>
      </Details>
    </Panel>
  )
}
