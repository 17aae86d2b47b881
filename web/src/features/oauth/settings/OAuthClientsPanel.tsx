import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../../components/overlays/RemoveDialog.tsx'
import { RowButton } from '../../../components/RowButton.tsx'
import { Badge } from '../../../components/status/Badge.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { OAuthClientView } from '../../../contract/rest.gen.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import { deleteClient, getClients } from '../api.ts'
import { AddClientDialog } from './AddClientDialog.tsx'

export function OAuthClientsPanel({ onDeleted }: { readonly onDeleted: () => void }) {
  const clients = useQuery({ queryKey: ['oauthClients'], queryFn: getClients })
  const [adding, setAdding] = useState(false)
  const [clientToDelete, setClientToDelete] = useState<OAuthClientView | null>(null)
  const addButton = (
    <button type="button" className="btn" onClick={() => setAdding(true)}>
      Add client
    </button>
  )
  return (
    <Panel title="OAuth clients" actions={Boolean(clients.data?.length) && addButton}>
      <QueryBoundary subject="OAuth clients" query={clients}>
        {(list) =>
          list.length === 0 ? (
            <EmptyState title="No OAuth clients" action={addButton}>
              Most apps register themselves, so add a client only if an app asks for a client ID.
            </EmptyState>
          ) : (
            <ul className="rows" aria-label="OAuth clients">
              {list.map((client) => (
                <ClientRow key={client.id} client={client} onDelete={() => setClientToDelete(client)} />
              ))}
            </ul>
          )
        }
      </QueryBoundary>
      {adding && <AddClientDialog onAdded={() => void clients.refetch()} onClose={() => setAdding(false)} />}
      {clientToDelete && (
        <RemoveDialog
          title={`Delete ${clientToDelete.name}?`}
          confirmLabel="Delete client"
          remove={() => deleteClient(clientToDelete.id)}
          onClose={() => setClientToDelete(null)}
          onDone={() => {
            setClientToDelete(null)
            void clients.refetch()
            onDeleted()
          }}
        >
          <p>Every app that is connected through this client loses access immediately.</p>
        </RemoveDialog>
      )}
    </Panel>
  )
}

const ClientRow = ({ client, onDelete }: { client: OAuthClientView; onDelete: () => void }) => (
  <li>
    <div className="row-main">
      <b>{client.name}</b>
      {!client.requirePkce && <Badge tone="warn">PKCE optional</Badge>}
      <span className="row-description">
        {client.createdBy === null ? 'Self-registered' : `Added by ${client.createdBy}`},{' '}
        {formatTimestamp(client.createdAt)} · Client ID <code>{client.id}</code>
      </span>
      <span className="row-description">Redirects to {client.redirectUris.join(', ')}</span>
    </div>
    <RowButton label="Delete" subject={client.name} danger onClick={onDelete} />
  </li>
)
