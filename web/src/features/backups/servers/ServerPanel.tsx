import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { Menu } from '../../../components/overlays/Menu.tsx'
import { RemoveDialog } from '../../../components/overlays/RemoveDialog.tsx'
import { RowButton } from '../../../components/RowButton.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { Notice } from '../../../components/status/Notice.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import type { PbsServerView } from '../../../contract/rest.gen.ts'
import { formatCount, formatTimestamp } from '../../../lib/format.ts'
import { useHasRole } from '../../auth/store.ts'
import { PBS_QUERY_KEY, refreshServer, removeServer, serverSettingsQuery } from './api.ts'
import { DatastoreTables } from './DatastoreTables.tsx'
import { JobTable } from './JobTable.tsx'
import { EditServerDialog } from './ServerDialogs.tsx'

export function ServerPanel({ server }: { readonly server: PbsServerView }) {
  const client = useQueryClient()
  const isOperator = useHasRole('operator')
  const isAdmin = useHasRole('admin')
  const [dialog, setDialog] = useState<'edit' | 'remove' | null>(null)
  const settings = useQuery({ ...serverSettingsQuery(server.key), enabled: dialog === 'remove' })
  const reload = () => client.invalidateQueries({ queryKey: PBS_QUERY_KEY })
  const refresh = useMutation({ mutationFn: () => refreshServer(server.key), onSuccess: reload })
  const facts = [
    server.address,
    server.version && `Version ${server.version}`,
    server.lastSeenAt && `Last contact ${formatTimestamp(server.lastSeenAt)}`,
  ]
  return (
    <Panel
      title={server.name}
      actions={
        isOperator && (
          <>
            <button
              type="button"
              className="btn btn-small"
              disabled={refresh.isPending}
              onClick={() => refresh.mutate()}
            >
              {refresh.isPending ? 'Refreshing…' : 'Refresh'}
            </button>
            {isAdmin && !server.simulated && (
              <Menu
                label={`Actions for ${server.name}`}
                items={[
                  { label: 'Edit connection', onSelect: () => setDialog('edit') },
                  { label: 'Remove server', danger: true, onSelect: () => setDialog('remove') },
                ]}
              />
            )}
          </>
        )
      }
    >
      <div className="stack">
        <div className="inline">
          <p className="dim">{facts.filter(Boolean).join(' · ')}</p>
          <ConnectionTest server={server} onTested={reload} />
        </div>
        <ErrorMessage error={refresh.error} />
        {server.error === null ? (
          <>
            <DatastoreTables server={server} />
            <JobTable server={server} />
          </>
        ) : (
          <Notice
            title={server.asleep ? 'Probably powered off' : 'Status unknown'}
            tone={server.asleep ? 'calm' : 'warn'}
            banner
          >
            <p>{server.error}</p>
            {server.asleep && <p>The server is marked as sometimes powered off, so no alert is raised.</p>}
          </Notice>
        )}
        {server.missingPrivileges.length > 0 && (
          <details>
            <summary>The API token lacks {formatCount(server.missingPrivileges.length, 'privilege')}</summary>
            <ul>
              {server.missingPrivileges.map(({ privilege, path, neededTo }) => (
                <li key={`${privilege} ${path}`}>
                  <code>{privilege}</code> on <code>{path}</code>, to {neededTo}
                </li>
              ))}
            </ul>
            {isAdmin && <GrantCommands serverKey={server.key} />}
          </details>
        )}
      </div>
      {dialog === 'edit' && <EditServerDialog serverKey={server.key} onClose={() => setDialog(null)} />}
      {dialog === 'remove' && (
        <RemoveDialog
          title={`Remove ${server.name}?`}
          confirmLabel="Remove server"
          target={{ kind: 'backupServer', id: [server.key, server.name] }}
          disabled={settings.isLoading}
          version={settings.data?.version}
          remove={(version) => removeServer(server.key, version)}
          onDone={() => {
            setDialog(null)
            void reload()
          }}
          onClose={() => setDialog(null)}
        >
          Jarvis stops monitoring the server and deletes its stored token. The backups are not changed.
        </RemoveDialog>
      )}
    </Panel>
  )
}

interface TestProps {
  readonly server: PbsServerView
  readonly onTested: () => Promise<void>
}

/** The panel shows the cause of a failure, as the server's status. */
function ConnectionTest({ server, onTested }: TestProps) {
  const test = useMutation({ mutationFn: () => refreshServer(server.key), onSuccess: onTested })
  const isWorking = test.data?.error === null
  if (!useHasRole('admin')) {
    return null
  }
  return (
    <>
      <RowButton
        label={test.isPending ? 'Testing…' : 'Test'}
        subject={server.name}
        disabled={test.isPending}
        onClick={() => test.mutate()}
      />
      {test.data?.error === server.error && (
        <p role="status">
          <StatusIcon shape={isWorking ? 'disc' : 'triangle'} tone={isWorking ? 'good' : 'warn'} />{' '}
          {isWorking ? 'The server accepted the API token.' : 'The test failed.'}
        </p>
      )}
      <ErrorMessage error={test.error} />
    </>
  )
}

function GrantCommands({ serverKey }: { readonly serverKey: string }) {
  const { data, error } = useQuery(serverSettingsQuery(serverKey))
  return data ? <CommandSnippet commands={data.grantCommands} /> : <ErrorMessage error={error} />
}
