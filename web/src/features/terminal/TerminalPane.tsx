import { useMutation } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useEffect, useRef, useState } from 'react'
import { CurrentPasswordField, isPasswordError } from '../../components/forms/CurrentPasswordField.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { useHasRole } from '../auth/store.ts'
import { closeTerminal, reopenTerminal, unlockTerminal } from './live.ts'
import { isConsole, openTerminal, type TerminalTab } from './store.ts'
import { getTerminalView } from './terminalView.ts'

interface Props {
  readonly terminal: TerminalTab
}

/** One terminal, with a notice over it while it is not connected. */
export function TerminalPane({ terminal }: Props) {
  const container = useRef<HTMLDivElement>(null)
  const { key, title, state, end } = terminal
  useEffect(() => {
    const view = getTerminalView(key, title)
    if (container.current) {
      view.show(container.current)
    }
    view.focus()
  }, [key, title])
  return (
    <section className="pane" aria-label={`Terminal on ${title}`}>
      {isConsole(terminal) && (
        <p className="pane-hint">Log out before you close this tab: Proxmox keeps the console signed in.</p>
      )}
      <div className="pane-screen" ref={container} />
      {state === 'opening' && (
        <p className="pane-note" role="status">
          Connecting to {title}…
        </p>
      )}
      {state === 'away' && (
        <p className="pane-note" role="status" data-tone="warn">
          Connection lost. Reconnecting… The session stays open for one minute.
        </p>
      )}
      {state === 'over' && end && <ClosedNotice terminal={terminal} {...end} />}
    </section>
  )
}

function ClosedNotice({ terminal, code, message }: Props & NonNullable<TerminalTab['end']>) {
  const isAdmin = useHasRole('admin')
  if (code === 'PASSWORD_NEEDED') {
    return <UnlockForm terminal={terminal} message={message} />
  }
  const { key, cluster, target, title, session } = terminal
  const isSshError = code.startsWith('SSH_')
  const switchToConsole = () => {
    closeTerminal(key)
    openTerminal(cluster, target.replace('guest/', 'console/'), title)
  }
  return (
    <div className="pane-note" role="status" data-tone={code === 'EXITED' ? undefined : 'warn'}>
      <p>{message}</p>
      <div className="pane-buttons">
        {isSshError && code !== 'SSH_LOST' && isAdmin && (
          <Link className="btn" to={buildPath('settings', 'ssh')}>
            Open SSH settings
          </Link>
        )}
        {isSshError && target.startsWith('guest/') && (
          <button type="button" className="btn" onClick={switchToConsole}>
            Open text console
          </button>
        )}
        {code === 'TAKEN_OVER' && (
          <button type="button" className="btn" onClick={() => reopenTerminal(key, session)}>
            Resume here
          </button>
        )}
        <button type="button" className="btn" onClick={() => reopenTerminal(key)}>
          {code === 'EXITED' || code === 'TAKEN_OVER' ? 'Start new session' : 'Retry'}
        </button>
        <button type="button" className="btn btn-bare" onClick={() => closeTerminal(key)}>
          Close
        </button>
      </div>
    </div>
  )
}

function UnlockForm({ terminal, message }: Props & { readonly message: string }) {
  const [password, setPassword] = useState('')
  const unlock = useMutation({ mutationFn: () => unlockTerminal(terminal.key, password) })
  return (
    <div className="pane-note">
      <p>{message}</p>
      <Form
        submitLabel="Open terminal"
        busy={unlock.isPending}
        error={isPasswordError(unlock.error) ? null : unlock.error}
        onSubmit={() => unlock.mutate()}
      >
        <CurrentPasswordField value={password} onChange={setPassword} error={unlock.error} />
      </Form>
    </div>
  )
}
