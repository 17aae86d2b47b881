import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { CommandSnippet } from '../../components/CommandSnippet.tsx'
import { describeScope } from '../../components/forms/ScopeFields.tsx'
import { Details } from '../../components/layout/Details.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../components/overlays/RemoveDialog.tsx'
import { RowButton } from '../../components/RowButton.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { ApiKeyView, NewApiKey } from '../../contract/rest.gen.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { capitalize } from '../../lib/format.ts'
import { TierBadge } from '../actions/TierBadge.tsx'
import { useClusterStore } from '../clusters/store.ts'
import { FileConsentCheckbox } from '../safety/FileConsentCheckbox.tsx'
import { deleteApiKey, getApiKeys, setApiKeyFileConsent } from './api.ts'
import { describeApiKey, formatGrant } from './apiKeyDraft.ts'
import { CreateApiKeyForm } from './CreateApiKeyForm.tsx'

export default function ApiKeySettings() {
  const keys = useQuery({ queryKey: ['apiKeys'], queryFn: getApiKeys })
  const [createdKey, setCreatedKey] = useState<NewApiKey | null>(null)
  const [keyToRevoke, setKeyToRevoke] = useState<ApiKeyView | null>(null)
  return (
    <>
      <Panel title="Existing keys">
        <QueryBoundary subject="API keys" query={keys}>
          {(list) =>
            list.length === 0 ? (
              <EmptyState title="No API keys">
                A key lets a script or an MCP client use Jarvis. Create one below.
              </EmptyState>
            ) : (
              <ul className="rows" aria-label="API keys">
                {list.map((key) => (
                  <ApiKeyRow
                    key={key.id}
                    apiKey={key}
                    onChanged={() => void keys.refetch()}
                    onRevoke={() => setKeyToRevoke(key)}
                  />
                ))}
              </ul>
            )
          }
        </QueryBoundary>
        <Details>
          <p>
            Scripts use <code>/api/tools</code>, and MCP clients <code>/mcp?profile=facade</code>. A key acts
            for its creator, never has more permissions than that user, and cannot approve requests.
          </p>
        </Details>
      </Panel>
      <Panel title="New key">
        {createdKey ? (
          <CreatedKey createdKey={createdKey} onDone={() => setCreatedKey(null)} />
        ) : (
          <CreateApiKeyForm
            onCreated={(key) => {
              setCreatedKey(key)
              void keys.refetch()
            }}
          />
        )}
      </Panel>
      {keyToRevoke && (
        <RemoveDialog
          title={`Revoke ${keyToRevoke.name}?`}
          confirmLabel="Revoke key"
          remove={() => deleteApiKey(keyToRevoke.id)}
          onClose={() => setKeyToRevoke(null)}
          onDone={() => {
            setKeyToRevoke(null)
            void keys.refetch()
          }}
        >
          <p>The key stops working immediately, and its pending approval requests are withdrawn.</p>
        </RemoveDialog>
      )}
    </>
  )
}

interface RowProps {
  readonly apiKey: ApiKeyView
  readonly onChanged: () => void
  readonly onRevoke: () => void
}

function ApiKeyRow({ apiKey, onChanged, onRevoke }: RowProps) {
  const clusters = useClusterStore((state) => state.clusters)
  const currentMinute = useClockStore(({ now }) => now - (now % 60_000))
  return (
    <li>
      <div className="row-main">
        <b>{apiKey.name}</b>
        <Badge>{capitalize(apiKey.role)}</Badge>
        <span className="dim">
          Ceiling: <TierBadge tier={apiKey.ceiling} />
        </span>
        <span className="row-description">{describeApiKey(apiKey, currentMinute)}</span>
        {apiKey.scope && <span className="row-description">Scope: {describeScope(apiKey.scope)}</span>}
        {apiKey.grants.map((grant) => (
          <span key={JSON.stringify(grant)} className="row-description">
            Grant: {formatGrant(grant, (key) => clusters[key]?.header.name ?? key)}
          </span>
        ))}
        <FileConsentCheckbox
          subject={apiKey.name}
          checked={apiKey.readsFiles}
          save={(always) => setApiKeyFileConsent(apiKey.id, always)}
          onSaved={onChanged}
        />
      </div>
      <RowButton label="Revoke" subject={apiKey.name} danger onClick={onRevoke} />
    </li>
  )
}

const CreatedKey = ({
  createdKey: { key, secret },
  onDone,
}: {
  createdKey: NewApiKey
  onDone: () => void
}) => (
  <div className="form form-wide" role="status">
    <p>
      Created <b>{key.name}</b>. Copy the key now: the server stores only its hash and cannot show it again.
    </p>
    <CommandSnippet commands={[secret]} />
    <p className="entry-hint">
      Send it in the header <code>Authorization: Bearer {secret.slice(0, 10)}…</code>. In an MCP client, enter{' '}
      <code>{window.location.origin}/mcp?profile=facade</code>.
    </p>
    <div className="inline">
      <button type="button" className="btn" onClick={onDone}>
        Done
      </button>
    </div>
  </div>
)
