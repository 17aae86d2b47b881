import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Badge, type BadgeTone } from '../../../components/Badge.tsx'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { ConfirmDialog } from '../../../components/TitledDialog.tsx'
import type { HostKey, SshHostView } from '../../../contract/rest.gen.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import { RowButton } from '../RowButton.tsx'
import { acceptHostKey, testSshHost } from './api.ts'

const stateBadges: Record<SshHostView['state'], { readonly label: string; readonly tone: BadgeTone }> = {
  notSetUp: { label: 'Not configured', tone: 'neutral' },
  keyUnknown: { label: 'Host key not verified', tone: 'warn' },
  keyChanged: { label: 'Host key changed', tone: 'bad' },
  ready: { label: 'Ready', tone: 'ok' },
  failed: { label: 'Connection failed', tone: 'bad' },
  untried: { label: 'Not tested', tone: 'neutral' },
}

interface Props {
  readonly host: SshHostView
  readonly onChange: () => void
}

/** A node's SSH status, host key and setup command. */
export function SshHostRow({ host, onChange }: Props) {
  const [keyToVerify, setKeyToVerify] = useState<HostKey | null>(null)
  const test = useMutation({ mutationFn: () => testSshHost(host), onSettled: onChange })
  const badge = stateBadges[host.state]
  return (
    <li>
      <div className="row-main">
        <b>{host.node}</b>
        <Badge tone={badge.tone}>{badge.label}</Badge>
        <span className="row-about">{describeHost(host)}</span>
        {host.state === 'failed' && <span className="row-about text-warn">{host.trouble}</span>}
        {host.user === 'root' && host.setUpLine && (
          <span className="row-about">
            <StatusIcon shape="triangle" tone="warn" /> Jarvis connects as root, so the node does not restrict
            its commands. The setup command creates the user jarvis with only the permissions that it needs.
          </span>
        )}
        {host.offered && (
          <span className="row-about">
            Host key: <code className="mono">{host.offered.fingerprint}</code>
          </span>
        )}
        <ErrorMessage error={test.error} />
        {host.setUpLine && (
          <details>
            <summary>Setup command for {host.node}</summary>
            <p className="dim">Run it as root on the node. It prints the host key fingerprints at the end.</p>
            <CommandSnippet commands={[host.setUpLine]} />
          </details>
        )}
      </div>
      {host.state !== 'notSetUp' && (
        <div className="row-buttons">
          {host.offered && (
            <RowButton
              label="Verify host key"
              subject={`of ${host.node}`}
              onClick={() => setKeyToVerify(host.offered ?? null)}
            />
          )}
          <RowButton
            label={test.isPending ? 'Connecting…' : 'Test'}
            subject={host.node}
            disabled={test.isPending}
            onClick={() => test.mutate()}
          />
        </div>
      )}
      {keyToVerify && (
        <HostKeyDialog
          host={host}
          hostKey={keyToVerify}
          onChange={onChange}
          onClose={() => setKeyToVerify(null)}
        />
      )}
    </li>
  )
}

function HostKeyDialog({
  host,
  hostKey,
  onChange,
  onClose,
}: Props & { hostKey: HostKey; onClose: () => void }) {
  const accept = useMutation({
    mutationFn: () => acceptHostKey(host, hostKey.fingerprint),
    onSuccess: onClose,
    onSettled: onChange,
  })
  return (
    <ConfirmDialog
      title={`Accept the host key of ${host.node}?`}
      confirmLabel="Accept key"
      busy={accept.isPending}
      error={accept.error}
      onClose={onClose}
      onConfirm={() => accept.mutate()}
    >
      {host.accepted && (
        <p>
          The previous key was <code className="mono">{host.accepted.fingerprint}</code>. Unless {host.node}{' '}
          was reinstalled, another machine may be impersonating it.
        </p>
      )}
      <p>
        <code className="mono">{hostKey.fingerprint}</code> ({hostKey.kind})
      </p>
      <p>This fingerprint must exactly match one that the setup command printed on the node.</p>
    </ConfirmDialog>
  )
}

function describeHost({ cluster, user, address, port, acceptedBy, acceptedAt }: SshHostView): string {
  const portSuffix = port === 22 ? '' : `:${port}`
  return [
    cluster,
    user && `${user}@${address}${portSuffix}`,
    acceptedBy && acceptedAt && `Key accepted by ${acceptedBy}, ${formatTimestamp(acceptedAt)}`,
  ]
    .filter(Boolean)
    .join(' · ')
}
