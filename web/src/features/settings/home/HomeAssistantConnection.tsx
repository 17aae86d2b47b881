import { useState } from 'react'
import { connectHome, disconnectHome } from '../../home/api.ts'
import type { HomeSetupView } from '../../../contract/rest.gen.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { ConfirmDialog } from '../../../components/TitledDialog.tsx'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'

interface Props {
  readonly setup: HomeSetupView
  readonly admin: boolean
  readonly onChange: () => void
}

const words = {
  none: 'No Home Assistant is connected.',
  connecting: 'Home Assistant is being asked.',
  online: 'Home Assistant is followed.',
  offline: 'Home Assistant does not answer.',
} as const

/** Its version is not known before it has answered. */
const called = ({ name, version }: HomeSetupView['link']) =>
  name && `${[name, version && `version ${version}`].filter(Boolean).join(', ')}.`

/** Where Home Assistant is, tried before it is kept. */
export function HomeAssistantConnection({ setup: { link, address }, admin, onChange }: Props) {
  const { busy, refusal, run } = useOrder()
  const [to, setTo] = useState(link.simulated ? '' : (address ?? ''))
  const [token, setToken] = useState('')
  const [leaving, setLeaving] = useState(false)
  const own = address !== null && !link.simulated
  const after = (ok: boolean) => {
    if (!ok) {
      return
    }
    setToken('')
    setLeaving(false)
    onChange()
  }
  return (
    <section className="settings-block">
      <h2>Home Assistant</h2>
      <p role="status">
        <StatusIcon
          shape={link.state === 'online' ? 'disc' : link.state === 'offline' ? 'triangle' : 'ring'}
          tone={link.state === 'online' ? 'good' : link.state === 'offline' ? 'warn' : 'off'}
        />{' '}
        {words[link.state]} {called(link)} {link.simulated && 'It is simulated, until you connect your own.'}{' '}
        {link.why}
      </p>
      {admin && (
        <Form
          submitLabel="Connect"
          busyLabel="Trying…"
          busy={busy}
          error={leaving ? null : refusal}
          onSubmit={() => run(async () => void (await connectHome(to, token))).then(after)}
          extraActions={
            own && (
              <button type="button" className="btn btn-danger" onClick={() => setLeaving(true)}>
                Disconnect
              </button>
            )
          }
        >
          <Field
            label="Address"
            value={to}
            onChange={(event) => setTo(event.target.value)}
            className="mono-field"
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
            className="mono-field"
            hint="Made in Home Assistant: your profile, Security, at the bottom. An account of its own for Jarvis is best."
            maxLength={2_000}
            autoComplete="off"
            spellCheck={false}
            required
          />
        </Form>
      )}
      {leaving && (
        <ConfirmDialog
          title="Disconnect Home Assistant?"
          action="Disconnect"
          busy={busy}
          onClose={() => setLeaving(false)}
          onConfirm={() => void run(async () => void (await disconnectHome())).then(after)}
        >
          <p>Its token and what is exposed of it are deleted here. Who lives there stays.</p>
          <ErrorMessage error={refusal} />
        </ConfirmDialog>
      )}
    </section>
  )
}
