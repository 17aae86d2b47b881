import { useState } from 'react'
import { acceptHostKey, testSshHost } from './api.ts'
import type { HostKey, SshHostView } from '../../../contract/rest.gen.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import { ConfirmDialog } from '../../../components/TitledDialog.tsx'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'

const words: Record<SshHostView['state'], string> = {
  notSetUp: 'not set up',
  keyUnknown: 'key to compare',
  keyChanged: 'another key',
  ready: 'ready',
  failed: 'does not answer',
  untried: 'not tried yet',
}

interface Props {
  readonly of: SshHostView
  readonly onChange: () => void
}

/** A node: how it stands, the key that it shows, and the line that sets it up. */
export function SshHostRow({ of, onChange }: Props) {
  const { busy, refusal, run, clear } = useOrder()
  const [comparing, setComparing] = useState<HostKey | null>(null)
  const isSetUp = of.state !== 'notSetUp'
  return (
    <li>
      <div className="row-main">
        <b>{of.node}</b>
        <span className="tag">{words[of.state]}</span>
        <span className="row-about">{aboutOf(of)}</span>
        {of.state === 'failed' && <span className="row-about">{of.trouble}</span>}
        {of.user === 'root' && of.setUpLine && (
          <span className="row-about">
            <StatusIcon shape="triangle" tone="warn" /> It is used as root, and nothing there holds the tools back.
            The account jarvis may do what they need and no more.
          </span>
        )}
        {of.offered && (
          <span className="row-about">
            It shows the key <code className="mono">{of.offered.fingerprint}</code>
          </span>
        )}
        {!comparing && <ErrorMessage error={refusal} />}
        {of.setUpLine && (
          <details>
            <summary>Line that sets {of.node} up</summary>
            <p className="dim">Paste it into a root shell there. It ends with the keys to compare.</p>
            <CommandSnippet lines={[of.setUpLine]} />
          </details>
        )}
      </div>
      {isSetUp && (
        <div className="row-buttons">
          {of.offered && (
            <button type="button" className="btn" onClick={() => setComparing(of.offered ?? null)}>
              Compare key<span className="sr-only"> of {of.node}</span>
            </button>
          )}
          <button
            type="button"
            className="btn"
            disabled={busy}
            onClick={() => void run(async () => void (await testSshHost(of))).then(onChange)}
          >
            {busy ? 'Connecting…' : 'Test'}
            <span className="sr-only"> {of.node}</span>
          </button>
        </div>
      )}
      {comparing && (
        <ConfirmDialog
          title={`Is this the key of ${of.node}?`}
          action="Accept it"
          busy={busy}
          onClose={() => {
            clear()
            setComparing(null)
          }}
          onConfirm={() =>
            void run(async () => void (await acceptHostKey(of, comparing.fingerprint))).then((ok) => {
              if (ok) {
                setComparing(null)
              }
              onChange()
            })
          }
        >
          {of.accepted && (
            <p>
              Until now it was <code className="mono">{of.accepted.fingerprint}</code>. Unless {of.node} was
              installed anew, somebody else may be answering.
            </p>
          )}
          <p>
            <code className="mono">{comparing.fingerprint}</code> ({comparing.kind})
          </p>
          <p>
            The line that sets the node up prints its keys; one of them must be this one, letter by letter.
          </p>
          <ErrorMessage error={refusal} />
        </ConfirmDialog>
      )}
    </li>
  )
}

const aboutOf = ({ cluster, user, address, port, acceptedBy, acceptedAt }: SshHostView) =>
  [
    cluster,
    user && `${user}@${address}${port === 22 ? '' : `:${port}`}`,
    acceptedBy && acceptedAt && `key accepted by ${acceptedBy}, ${formatTimestamp(acceptedAt)}`,
  ]
    .filter(Boolean)
    .join(' · ')
