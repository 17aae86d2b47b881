import { useMutation } from '@tanstack/react-query'
import { CommandSnippet } from '../../components/CommandSnippet.tsx'
import { RowButton } from '../../components/RowButton.tsx'
import { Badge, type BadgeTone } from '../../components/status/Badge.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import type { SshHostView } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { testSshHost } from './api.ts'

const stateBadges: Record<SshHostView['state'], { readonly label: string; readonly tone: BadgeTone }> = {
  notSetUp: { label: 'Not set up', tone: 'neutral' },
  keyUnknown: { label: 'Host key not verified', tone: 'warn' },
  keyChanged: { label: 'Host key changed', tone: 'bad' },
  ready: { label: 'Ready', tone: 'ok' },
  failed: { label: 'Connection failed', tone: 'bad' },
  untried: { label: 'Not tested', tone: 'neutral' },
}

interface Props {
  readonly host: SshHostView
  readonly onVerify: () => void
  readonly onChange: () => Promise<void>
}

/** A node's SSH status, host key and setup command. */
export function SshHostRow({ host, onVerify, onChange }: Props) {
  const test = useMutation({ mutationFn: () => testSshHost(host), onSettled: onChange })
  const badge = stateBadges[host.state]
  return (
    <li>
      <div className="row-main">
        <b>{host.node}</b>
        <Badge tone={badge.tone}>{badge.label}</Badge>
        <span className="row-description">{describeHost(host)}</span>
        {host.error && !host.offered && <span className="row-description text-warn">{host.error}</span>}
        {host.user === 'root' && host.setUpLine && (
          <span className="row-description">
            <StatusIcon shape="triangle" tone="warn" /> Jarvis connects as root, so the node does not restrict
            its commands. The setup command creates the user jarvis with only the permissions that it needs.
          </span>
        )}
        {host.offered && (
          <span className="row-description">
            Host key: <code className="mono">{host.offered.fingerprint}</code>
          </span>
        )}
        <ErrorMessage error={test.error} />
        {host.setUpLine && (
          <details>
            <summary>Setup command for {host.node}</summary>
            <p className="dim">
              This node uses a key from the configuration file. Run the command as root on the node. It prints
              the host key fingerprints at the end.
            </p>
            <CommandSnippet commands={[host.setUpLine]} />
          </details>
        )}
      </div>
      {host.state !== 'notSetUp' && (
        <div className="row-buttons">
          {host.offered && (
            <RowButton label="Verify host key" subject={`of ${host.node}`} onClick={onVerify} />
          )}
          <RowButton
            label={test.isPending ? 'Connecting…' : 'Test'}
            subject={host.node}
            disabled={test.isPending}
            onClick={() => test.mutate()}
          />
        </div>
      )}
    </li>
  )
}

function describeHost({ user, address, port, acceptedBy, acceptedAt }: SshHostView): string {
  const portSuffix = port === 22 ? '' : `:${port}`
  return [
    user && `${user}@${address}${portSuffix}`,
    acceptedBy && acceptedAt && `Key accepted by ${acceptedBy}, ${formatTimestamp(acceptedAt)}`,
  ]
    .filter(Boolean)
    .join(' · ')
}
