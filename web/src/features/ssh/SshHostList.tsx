import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { ConfirmDialog } from '../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import type { SshHostView } from '../../contract/rest.gen.ts'
import { acceptHostKey, testSshHost } from './api.ts'
import { SshHostRow } from './SshHostRow.tsx'

interface Props {
  readonly hosts: readonly SshHostView[]
  readonly onChange: () => Promise<void>
}

/** Waits for all requests, so that the list shows every result, and then throws the first error. */
async function settleAll(requests: readonly Promise<unknown>[]): Promise<void> {
  await Promise.allSettled(requests)
  await Promise.all(requests)
}

/** A cluster's nodes, with the buttons that test them and verify their host keys. */
export function SshHostList({ hosts, onChange }: Props) {
  // A copy, so that only the fingerprints that the dialog shows can be accepted.
  const [hostsToVerify, setHostsToVerify] = useState<readonly SshHostView[]>([])
  const testable = hosts.filter(({ state }) => state !== 'notSetUp')
  const test = useMutation({ mutationFn: () => settleAll(testable.map(testSshHost)), onSettled: onChange })
  // A changed key may be an attack, so it is accepted only on its own.
  const unverified = hosts.filter(({ state }) => state === 'keyUnknown')
  const isUntested = testable.some(({ state }) => state === 'untried')
  return (
    <>
      <div className="inline">
        <button
          type="button"
          className={isUntested ? 'btn btn-strong' : 'btn'}
          disabled={test.isPending}
          onClick={() => test.mutate()}
        >
          {test.isPending ? 'Connecting…' : 'Test all nodes'}
        </button>
        {unverified.length > 1 && (
          <button type="button" className="btn btn-strong" onClick={() => setHostsToVerify(unverified)}>
            Verify host keys
          </button>
        )}
      </div>
      <ErrorMessage error={test.error} />
      <ul className="rows" aria-label="Nodes">
        {hosts.map((host) => (
          <SshHostRow
            key={host.node}
            host={host}
            onVerify={() => setHostsToVerify([host])}
            onChange={onChange}
          />
        ))}
      </ul>
      {hostsToVerify.length > 0 && (
        <HostKeyDialog hosts={hostsToVerify} onChange={onChange} onClose={() => setHostsToVerify([])} />
      )}
    </>
  )
}

function HostKeyDialog({ hosts, onChange, onClose }: Props & { readonly onClose: () => void }) {
  const [accepted] = useState(() => new Set<string>())
  const accept = useMutation({
    mutationFn: () =>
      settleAll(
        hosts
          .filter(({ node }) => !accepted.has(node))
          .map((host) =>
            acceptHostKey(host, host.offered?.fingerprint ?? '').then(() => accepted.add(host.node)),
          ),
      ),
    onSuccess: onClose,
    onSettled: onChange,
  })
  const isSingle = hosts.length === 1
  return (
    <ConfirmDialog
      title={isSingle ? `Accept the host key of ${hosts[0]?.node}?` : `Accept ${hosts.length} host keys?`}
      confirmLabel={isSingle ? 'Accept key' : 'Accept keys'}
      danger={hosts.some((host) => host.accepted)}
      busy={accept.isPending}
      error={accept.error}
      onClose={onClose}
      onConfirm={() => accept.mutate()}
    >
      <p>Each fingerprint must exactly match the one that the setup command printed for that node.</p>
      {hosts.map(({ node, offered, accepted: previous }) => (
        <div key={node} className="stack ssh-host-key">
          <p>
            <b>{node}</b>: <code className="mono">{offered?.fingerprint}</code> ({offered?.kind})
          </p>
          {previous && (
            <p>
              The previous key was <code className="mono">{previous.fingerprint}</code>. Unless {node} was
              reinstalled, another machine may be impersonating it.
            </p>
          )}
        </div>
      ))}
    </ConfirmDialog>
  )
}
