import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { describeScope } from '../../../components/forms/ScopeFields.tsx'
import { Details } from '../../../components/layout/Details.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../../components/overlays/RemoveDialog.tsx'
import { RowButton } from '../../../components/RowButton.tsx'
import { Badge } from '../../../components/status/Badge.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { OAuthGrantView } from '../../../contract/rest.gen.ts'
import { formatTokenLifetime } from '../../../lib/auth/tokenLifetime.ts'
import { useClockStore } from '../../../lib/clockStore.ts'
import { capitalize, formatTimestamp } from '../../../lib/format.ts'
import { TierBadge } from '../../actions/TierBadge.tsx'
import { useHasRole } from '../../auth/store.ts'
import { FileConsentCheckbox } from '../../safety/FileConsentCheckbox.tsx'
import { getGrants, revokeGrant, setGrantFileConsent } from '../api.ts'
import { OAuthClientsPanel } from './OAuthClientsPanel.tsx'

export default function ConnectedAppSettings() {
  const isAdmin = useHasRole('admin')
  const grants = useQuery({ queryKey: ['oauthGrants'], queryFn: getGrants })
  const [grantToRevoke, setGrantToRevoke] = useState<OAuthGrantView | null>(null)
  return (
    <>
      <Panel title="Apps with access">
        <QueryBoundary subject="connected apps" query={grants}>
          {(list) =>
            list.length === 0 ? (
              <EmptyState title="No connected apps">
                MCP clients that you allow to use Jarvis appear here.
              </EmptyState>
            ) : (
              <ul className="rows" aria-label="Connected apps">
                {list.map((grant) => (
                  <GrantRow
                    key={grant.id}
                    grant={grant}
                    onChanged={() => void grants.refetch()}
                    onRevoke={() => setGrantToRevoke(grant)}
                  />
                ))}
              </ul>
            )
          }
        </QueryBoundary>
        <Details title="Connect an MCP client">
          <p>Enter this address in the client, and sign in when it asks.</p>
          <CommandSnippet commands={[`${window.location.origin}/mcp?profile=facade`]} />
          <p className="dim">
            Without <code>?profile=facade</code>, the client gets every tool’s description, which takes far
            more of a model’s context.
            {isAdmin && ' As an administrator, you see the apps of all users.'}
          </p>
        </Details>
      </Panel>
      {isAdmin && <OAuthClientsPanel onDeleted={() => void grants.refetch()} />}
      {grantToRevoke && (
        <RemoveDialog
          title={`Revoke ${grantToRevoke.clientName}?`}
          confirmLabel="Revoke access"
          remove={() => revokeGrant(grantToRevoke.id)}
          onClose={() => setGrantToRevoke(null)}
          onDone={() => {
            setGrantToRevoke(null)
            void grants.refetch()
          }}
        >
          <p>The app loses access immediately, and its pending approval requests are withdrawn.</p>
        </RemoveDialog>
      )}
    </>
  )
}

interface RowProps {
  readonly grant: OAuthGrantView
  readonly onChanged: () => void
  readonly onRevoke: () => void
}

function GrantRow({ grant, onChanged, onRevoke }: RowProps) {
  const isOperator = useHasRole('operator')
  const currentMinute = useClockStore(({ now }) => now - (now % 60_000))
  return (
    <li>
      <div className="row-main">
        <b>{grant.clientName}</b>
        <Badge>{capitalize(grant.role)}</Badge>
        <span className="dim">
          Ceiling: <TierBadge tier={grant.ceiling} />
        </span>
        {grant.scope && <span className="row-description">{describeScope(grant.scope)}</span>}
        <span className="row-description">
          Connected by {grant.owner} through {grant.redirectHost}, {formatTimestamp(grant.createdAt)} ·{' '}
          {formatTokenLifetime(grant, currentMinute)}
        </span>
        <span className="row-description">
          Name in the audit log: <code>{grant.name}</code>
        </span>
        {isOperator && (
          <FileConsentCheckbox
            subject={grant.clientName}
            checked={grant.readsFiles}
            save={(always) => setGrantFileConsent(grant.id, always)}
            onSaved={onChanged}
          />
        )}
      </div>
      <RowButton label="Revoke" subject={grant.clientName} danger onClick={onRevoke} />
    </li>
  )
}
