import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { ConfirmDialog } from '../../../components/overlays/TitledDialog.tsx'
import { RowButton } from '../../../components/RowButton.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import type { HomeSetupView } from '../../../contract/rest.gen.ts'
import { connectHome, disconnectHome, testHome } from '../api.ts'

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
export function HomeAssistantConnection({ setup: { link, address }, admin, onChange }: Props) {
  const [url, setUrl] = useState(link.simulated ? '' : (address ?? ''))
  const [token, setToken] = useState('')
  const [confirmingDisconnect, setConfirmingDisconnect] = useState(false)
  const canDisconnect = address !== null && !link.simulated
  const test = useMutation({ mutationFn: testHome, onSettled: onChange })
  const onSuccess = () => {
    test.reset()
    setToken('')
    setConfirmingDisconnect(false)
    onChange()
  }
  const connect = useMutation({ mutationFn: () => connectHome(url, token), onSuccess })
  const disconnect = useMutation({ mutationFn: disconnectHome, onSuccess })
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
            busy={connect.isPending}
            error={connect.error}
            onSubmit={() => connect.mutate()}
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
              value={url}
              onChange={(event) => setUrl(event.target.value)}
              className="mono"
              placeholder="http://homeassistant.local:8123"
              inputMode="url"
              maxLength={300}
              autoComplete="off"
              autoCapitalize="none"
              spellCheck={false}
              required
            />
            <Field
              label="Long-lived access token"
              type="password"
              value={token}
              onChange={(event) => setToken(event.target.value)}
              className="mono"
              hint="Create it under Profile → Security, preferably in a separate account."
              maxLength={2_000}
              autoComplete="off"
              spellCheck={false}
              required
            />
          </Form>
        )}
        {confirmingDisconnect && (
          <ConfirmDialog
            title="Disconnect Home Assistant?"
            confirmLabel="Disconnect"
            busy={disconnect.isPending}
            onClose={() => setConfirmingDisconnect(false)}
            onConfirm={() => disconnect.mutate()}
          >
            <p>This deletes the token and the list of exposed entities. Residents are kept.</p>
            <ErrorMessage error={disconnect.error} />
          </ConfirmDialog>
        )}
      </div>
    </Panel>
  )
}
