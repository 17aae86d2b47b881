import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { CommandSnippet } from '../../components/CommandSnippet.tsx'
import { Details } from '../../components/layout/Details.tsx'
import { ConfirmDialog, TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import type { SshClusterView, SshHostView } from '../../contract/rest.gen.ts'
import { ConfirmIdentityForm, needsReauthentication } from '../auth/ConfirmIdentityForm.tsx'
import { generateSshKey, turnOffSsh } from './api.ts'
import { SshAddressDialog } from './SshAddressDialog.tsx'
import { SshHostList } from './SshHostList.tsx'

interface Props {
  readonly setup: SshClusterView
  readonly hosts: readonly SshHostView[]
  readonly heading: 'h2' | 'h3'
  readonly onChange: () => Promise<void>
}

/** Generates a cluster's key, shows the setup command, tests the nodes and turns SSH off again. */
export function SshClusterSetup({ setup, hosts, heading: Heading, onChange }: Props) {
  const { cluster, name, keySource, setupCommand } = setup
  const [dialog, setDialog] = useState<'addresses' | 'turnOff' | null>(null)
  const close = () => setDialog(null)
  const change = useMutation({
    mutationFn: (send: () => Promise<SshClusterView>) => send(),
    onSuccess: async () => {
      await onChange()
      close()
    },
  })
  const openDialog = (next: typeof dialog) => {
    change.reset()
    setDialog(next)
  }
  const locked = needsReauthentication(change.error)
  const error = locked ? null : change.error
  const isComplete = hosts.length > 0 && hosts.every(({ state, error }) => state === 'ready' && !error)
  return (
    <section className="stack ssh-cluster" aria-label={`SSH for ${name}`}>
      <Heading>{name}</Heading>
      {keySource === 'simulated' && <p className="dim">A simulated cluster needs no setup.</p>}
      {keySource === 'configured' && <p className="dim">All nodes use a key from the configuration file.</p>}
      <ErrorMessage error={setup.error && `${setup.error} A new key replaces it.`} />
      {keySource === 'none' && (
        <>
          {change.data?.keySource === 'none' && <RemovalCommand setup={setup} />}
          <GrantedAccess user={setup.user} />
          <div className="inline">
            <button
              type="button"
              className="btn btn-strong"
              disabled={change.isPending}
              onClick={() => change.mutate(() => generateSshKey(setup))}
            >
              Generate key
            </button>
            <span className="dim">Nothing changes on the nodes until you run the command that follows.</span>
          </div>
        </>
      )}
      {setupCommand && (
        <>
          <details open={!isComplete}>
            <summary>Setup command</summary>
            <div className="stack">
              <p>
                Paste this into a root shell on any one node, such as <b>Shell</b> in Proxmox. It prepares all
                nodes and prints their host keys. Then test the nodes and verify those keys.
              </p>
              <CommandSnippet commands={[setupCommand]} />
              <GrantedAccess user={setup.user} />
            </div>
          </details>
          <p role="status">{isComplete && 'SSH works on all nodes.'}</p>
        </>
      )}
      {dialog === null && <ErrorMessage error={error} />}
      {keySource !== 'simulated' && hosts.some(({ state }) => state !== 'notSetUp') && (
        <SshHostList hosts={hosts} onChange={onChange} />
      )}
      {keySource === 'generated' && (
        <div className="inline">
          <button type="button" className="btn" onClick={() => openDialog('addresses')}>
            Edit addresses
          </button>
          <button type="button" className="btn btn-danger" onClick={() => openDialog('turnOff')}>
            Turn off SSH
          </button>
        </div>
      )}
      {dialog === 'addresses' && (
        <SshAddressDialog setup={setup} hosts={hosts} onChange={onChange} onClose={close} />
      )}
      {dialog === 'turnOff' && (
        <ConfirmDialog
          title={`Turn off SSH for ${name}?`}
          confirmLabel="Turn off SSH"
          busy={change.isPending}
          error={error}
          onConfirm={() => change.mutate(() => turnOffSsh(cluster))}
          onClose={close}
        >
          <p>
            Jarvis deletes its key and closes the terminals that use it. You then get a command that removes
            the account from the nodes. Let running upgrades finish first.
          </p>
        </ConfirmDialog>
      )}
      {locked && (
        <TitledDialog title={`Change SSH for ${name}`} onClose={change.reset}>
          <ConfirmIdentityForm
            purpose="change the SSH access"
            onConfirmed={() => change.variables && change.mutate(change.variables)}
            onCancel={change.reset}
          />
        </TitledDialog>
      )}
    </section>
  )
}

const GrantedAccess = ({ user }: { readonly user: string }) => (
  <div>
    <p>
      Jarvis signs in to every node as the new user <code className="mono">{user}</code>, which{' '}
      <b>amounts to root access</b>, even with a monitor-only API token.
    </p>
    <Details title="What this allows">
      <p>
        That user can read logs and the Proxmox configuration, control services, install packages and run
        commands in containers. Actions still need their usual approval, but operators can open shells without
        one.
      </p>
    </Details>
  </div>
)

const RemovalCommand = ({ setup }: { readonly setup: SshClusterView }) => (
  <>
    <p role="status">
      Turned off SSH. To remove the user {setup.user} and its home folder from all nodes, paste this into a
      root shell on any one node:
    </p>
    <CommandSnippet commands={[setup.removeCommand]} />
  </>
)
