import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import {
  hasOtherOrigin,
  SecretField,
  type SecretInput,
  toSecretRequest,
} from '../../../components/forms/SecretField.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../../components/overlays/RemoveDialog.tsx'
import { RowButton } from '../../../components/RowButton.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import type { HomeSetupView } from '../../../contract/rest.gen.ts'
import { useSettingsForm } from '../../../hooks/useSettingsForm.ts'
import { refetchQuery } from '../../../lib/api/queryClient.ts'
import { connectHome, disconnectHome, homeSettingsQuery, testHome } from '../api.ts'

interface Props {
  readonly setup: HomeSetupView
  readonly admin: boolean
  readonly onChange: () => void
}

const linkIcons = {
  none: { shape: 'ring', tone: 'off' },
  connecting: { shape: 'ring', tone: 'off' },
  online: { shape: 'disc', tone: 'good' },
  offline: { shape: 'triangle', tone: 'warn' },
} as const
const linkLabels = {
  none: 'Not connected. With Home Assistant, Jarvis shows and controls thermostats, locks and lights.',
  connecting: 'Connecting…',
  online: 'Connected.',
  offline: 'Home Assistant is unreachable.',
} as const

/** The version is unknown until Home Assistant responds. */
const describeInstance = ({ name, version }: HomeSetupView['link']) =>
  name && `${[name, version && `version ${version}`].filter(Boolean).join(', ')}.`

/** The server tests the connection before saving it. */
export function HomeAssistantConnection({ setup, admin, onChange }: Props) {
  const { link, address } = setup
  const [confirmingDisconnect, setConfirmingDisconnect] = useState(false)
  const canDisconnect = address !== null && !link.simulated
  const test = useMutation({ mutationFn: testHome, onSettled: onChange })
  const onChanged = () => {
    test.reset()
    setConfirmingDisconnect(false)
    onChange()
  }
  const form = useSettingsForm({
    stored: setup,
    toValues: (stored) => ({
      address: stored.link.simulated ? '' : (stored.address ?? ''),
      token: '' as SecretInput,
    }),
    save: (values, loaded) =>
      connectHome(values.address, toSecretRequest(values.token), loaded.connectionVersion),
    reload: () => refetchQuery(homeSettingsQuery),
    onSaved: onChanged,
    keep: (values) => (values.token ? values : {}),
  })
  const testButton = admin && address !== null && (
    <RowButton
      label={test.isPending ? 'Testing…' : 'Test'}
      subject="Home Assistant"
      disabled={test.isPending}
      onClick={() => test.mutate()}
    />
  )
  return (
    <Panel title="Home Assistant" actions={testButton}>
      <div className="stack">
        <p role="status">
          <StatusIcon {...linkIcons[link.state]} /> {linkLabels[link.state]} {describeInstance(link)}{' '}
          {link.simulated && 'This is a simulation until you connect your own.'} {link.reason}
        </p>
        {test.data && (
          <p role="status">
            <StatusIcon shape="disc" tone="good" /> {test.data.summary}
          </p>
        )}
        <ErrorMessage error={test.error} />
        {admin && (
          <Form
            submitLabel="Connect"
            busyLabel="Connecting…"
            busy={form.isSaving}
            error={form.error}
            onSubmit={() => form.submit()}
            extraActions={
              canDisconnect && (
                <button
                  type="button"
                  className="btn btn-danger"
                  onClick={() => setConfirmingDisconnect(true)}
                >
                  Disconnect
                </button>
              )
            }
          >
            <Field
              label="Address"
              value={form.values.address}
              onChange={(event) => form.update({ address: event.target.value })}
              className="mono"
              placeholder="http://homeassistant.local:8123"
              inputMode="url"
              maxLength={300}
              autoComplete="off"
              autoCapitalize="none"
              spellCheck={false}
              required
            />
            <SecretField
              label="Long-lived access token"
              noun="token"
              isSaved={canDisconnect}
              isOutdated={hasOtherOrigin(form.loaded.address, form.values.address)}
              value={form.values.token}
              onChange={(token) => form.update({ token })}
              hint="Create it under Profile → Security, preferably in a separate account."
              maxLength={2_000}
              required
            />
          </Form>
        )}
        {confirmingDisconnect && (
          <RemoveDialog
            title="Disconnect Home Assistant?"
            confirmLabel="Disconnect"
            version={setup.connectionVersion}
            remove={disconnectHome}
            onDone={onChanged}
            onClose={() => setConfirmingDisconnect(false)}
          >
            <p>This deletes the token and the list of exposed entities. Residents are kept.</p>
          </RemoveDialog>
        )}
      </div>
    </Panel>
  )
}
