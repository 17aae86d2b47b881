import { useEffect, useRef, useState } from 'react'
import { againTerminal, closeTerminal, unlockTerminal } from '../../hub/terminal.ts'
import { useOrder } from '../../hub/useOrder.ts'
import { useMay } from '../../stores/session.ts'
import { isConsole, openTerminal, type Terminal } from '../../stores/terminals.ts'
import { Form } from '../../ui/Form.tsx'
import { isOfPassword, OwnPassword } from '../../ui/OwnPassword.tsx'
import { faceOf } from './screen.ts'

/** One terminal, and over it how it stands when it is not simply open. */
export function Pane({ of }: { of: Terminal }) {
  const place = useRef<HTMLDivElement>(null)
  const { key, title } = of
  useEffect(() => {
    const face = faceOf(key, title)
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

function Over({ of, end }: { of: Terminal; end: NonNullable<Terminal['end']> }) {
  const admin = useMay('admin')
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
          <button type="button" className="btn" onClick={() => againTerminal(of.key, of.session)}>
            Take it back
          </button>
        )}
        <button type="button" className="btn" onClick={() => againTerminal(of.key)}>
          {end.code === 'EXITED' || end.code === 'TAKEN_OVER' ? 'Begin anew' : 'Try again'}
        </button>
        <button type="button" className="btn btn-bare" onClick={() => closeTerminal(of.key)}>
          Close
        </button>
      </div>
    </div>
  )
}

function Unlock({ of, words }: { of: Terminal; words: string }) {
  const { busy, refusal, run } = useOrder()
  const [password, setPassword] = useState('')
  return (
    <div className="pane-note">
      <p>{words}</p>
      <Form
        action="Open the terminal"
        busy={busy}
        refusal={isOfPassword(refusal) ? null : refusal}
        onSend={() => run(() => unlockTerminal(of.key, password))}
      >
        <OwnPassword value={password} onChange={setPassword} refusal={refusal} />
      </Form>
    </div>
  )
}
