import { useEffect, useRef, useState } from 'react'
import { reopenTerminal, closeTerminal, unlockTerminal } from './live.ts'
import { useOrder } from '../../hooks/useOrder.ts'
import { useHasRole } from '../auth/store.ts'
import { isConsole, openTerminal, type TerminalTab } from './store.ts'
import { Form } from '../../components/Form.tsx'
import { isPasswordError, CurrentPasswordField } from '../../components/CurrentPasswordField.tsx'
import { getTerminalView } from './terminalView.ts'

/** One terminal, and over it how it stands when it is not simply open. */
export function TerminalPane({ of }: { of: TerminalTab }) {
  const place = useRef<HTMLDivElement>(null)
  const { key, title } = of
  useEffect(() => {
    const face = getTerminalView(key, title)
    if (place.current) {
      face.show(place.current)
    }
    face.focus()
  }, [key, title])
  return (
    <section className="pane" aria-label={`Terminal on ${title}`}>
      {isConsole(of) && (
        <p className="pane-hint">Sign out inside before you close it: Proxmox keeps the console signed in.</p>
      )}
      <div className="pane-screen" ref={place} />
      {of.state === 'opening' && (
        <p className="pane-note" role="status">
          Connecting to {title}…
        </p>
      )}
      {of.state === 'away' && (
        <p className="pane-note" role="status" data-tone="warn">
          The connection is lost; it is tried again. What runs goes on for a minute.
        </p>
      )}
      {of.state === 'over' && of.end && <Over of={of} end={of.end} />}
    </section>
  )
}

function Over({ of, end }: { of: TerminalTab; end: NonNullable<TerminalTab['end']> }) {
  const admin = useHasRole('admin')
  if (end.code === 'PASSWORD_NEEDED') {
    return <Unlock of={of} words={end.words} />
  }
  return (
    <div className="pane-note" role="status" data-tone={end.code === 'EXITED' ? undefined : 'warn'}>
      <p>{end.words}</p>
      <div className="pane-buttons">
        {end.code.startsWith('SSH_') && end.code !== 'SSH_LOST' && admin && (
          <a className="btn" href="/settings/ssh">
            Settings → SSH
          </a>
        )}
        {end.code.startsWith('SSH_') && of.target.startsWith('guest/') && (
          <button
            type="button"
            className="btn"
            onClick={() => {
              closeTerminal(of.key)
              openTerminal(of.cluster, of.target.replace('guest/', 'console/'), of.title)
            }}
          >
            Console in Proxmox
          </button>
        )}
        {end.code === 'TAKEN_OVER' && (
          <button type="button" className="btn" onClick={() => reopenTerminal(of.key, of.session)}>
            Take it back
          </button>
        )}
        <button type="button" className="btn" onClick={() => reopenTerminal(of.key)}>
          {end.code === 'EXITED' || end.code === 'TAKEN_OVER' ? 'Begin anew' : 'Try again'}
        </button>
        <button type="button" className="btn btn-bare" onClick={() => closeTerminal(of.key)}>
          Close
        </button>
      </div>
    </div>
  )
}

function Unlock({ of, words }: { of: TerminalTab; words: string }) {
  const { busy, refusal, run } = useOrder()
  const [password, setPassword] = useState('')
  return (
    <div className="pane-note">
      <p>{words}</p>
      <Form
        submitLabel="Open the terminal"
        busy={busy}
        error={isPasswordError(refusal) ? null : refusal}
        onSubmit={() => run(() => unlockTerminal(of.key, password))}
      >
        <CurrentPasswordField value={password} onChange={setPassword} error={refusal} />
      </Form>
    </div>
  )
}
