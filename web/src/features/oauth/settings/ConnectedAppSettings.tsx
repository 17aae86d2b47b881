import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { describeScope } from '../../../components/forms/ScopeFields.tsx'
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
import { getGrants, revokeGrant } from '../api.ts'
import { OAuthClientsPanel } from './OAuthClientsPanel.tsx'

export default function ConnectedAppSettings() {
  const isAdmin = useHasRole('admin')
  const grants = useQuery({ queryKey: ['oauthGrants'], queryFn: getGrants })
  const [grantToRevoke, setGrantToRevoke] = useState<OAuthGrantView | null>(null)
  return (
    <>
      <Panel title="Apps with access">
        <p className="dim">
          To connect an MCP client through OAuth, enter{' '}
          <code>{window.location.origin}/mcp?profile=facade</code> in the client. Without{' '}
          <code>?profile=facade</code>, the client gets every tool’s description, which takes far more of a
          model’s context.
          {isAdmin && ' As an administrator, you see the apps of all users.'}
        </p>
        <QueryBoundary subject="connected apps" query={grants}>
          {(list) =>
            list.length === 0 ? (
              <EmptyState title="No connected apps" />
            ) : (
              <ul className="rows" aria-label="Connected apps">
                {list.map((grant) => (
                  <GrantRow key={grant.id} grant={grant} onRevoke={() => setGrantToRevoke(grant)} />
                ))}
              </ul>
            )
          }
        </QueryBoundary>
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

function GrantRow({ grant, onRevoke }: { grant: OAuthGrantView; onRevoke: () => void }) {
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
      </div>
      <RowButton label="Revoke" subject={grant.clientName} danger onClick={onRevoke} />
    </li>
  )
}
