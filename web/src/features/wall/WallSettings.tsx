import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { CommandSnippet } from '../../components/CommandSnippet.tsx'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../components/overlays/RemoveDialog.tsx'
import { RowButton } from '../../components/RowButton.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { NewWallToken, WallTokenView } from '../../contract/rest.gen.ts'
import { formatTokenLifetime } from '../../lib/auth/tokenLifetime.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { createWallToken, deleteWallToken, getWallTokens } from '../auth/api.ts'
import { useDraft } from '../auth/useDraft.ts'

const expiryOptions = [
  ['', 'Never'],
  ['30', 'In 30 days'],
  ['365', 'In 1 year'],
] as const

export default function WallSettings() {
  const tokens = useQuery({ queryKey: ['wallTokens'], queryFn: getWallTokens })
  const [createdToken, setCreatedToken] = useState<NewWallToken | null>(null)
  const [tokenToRevoke, setTokenToRevoke] = useState<WallTokenView | null>(null)
  return (
    <>
      <Panel title="Displays">
        <QueryBoundary subject="wall displays" query={tokens}>
          {(list) =>
            list.length === 0 ? (
              <EmptyState title="No wall displays">
                A wall display shows your clusters on a tablet or TV, read-only. Create its link below.
              </EmptyState>
            ) : (
              <ul className="rows" aria-label="Wall displays">
                {list.map((token) => (
                  <li key={token.id}>
                    <div className="row-main">
                      <b>{token.name}</b>
                      {token.isSuspended && <Badge tone="warn">Suspended</Badge>}
                      <span className="row-description">
                        Owner: {token.owner ?? 'unknown'} · Created {formatTimestamp(token.createdAt)} ·{' '}
                        {formatTokenLifetime(token, tokens.dataUpdatedAt)}
                      </span>
                      {token.isSuspended && (
                        <span className="row-description">
                          Its owner can no longer see all clusters, or must sign in again.
                        </span>
                      )}
                    </div>
                    <RowButton
                      label="Revoke"
                      subject={token.name}
                      danger
                      onClick={() => setTokenToRevoke(token)}
                    />
                  </li>
                ))}
              </ul>
            )
          }
        </QueryBoundary>
      </Panel>
      <Panel title="New display">
        {createdToken ? (
          <div className="form form-wide" role="status">
            <p>
              Open this link on <b>{createdToken.name}</b>. It is shown only once. Anyone who has the link can
              view all clusters.
            </p>
            <CommandSnippet commands={[`${location.origin}/wall#${createdToken.token}`]} />
            <div className="inline">
              <button type="button" className="btn" onClick={() => setCreatedToken(null)}>
                Done
              </button>
            </div>
          </div>
        ) : (
          <CreateWallTokenForm
            onCreated={(token) => {
              setCreatedToken(token)
              void tokens.refetch()
            }}
          />
        )}
      </Panel>
      {tokenToRevoke && (
        <RemoveDialog
          title={`Revoke ${tokenToRevoke.name}?`}
          confirmLabel="Revoke link"
          remove={() => deleteWallToken(tokenToRevoke.id)}
          onClose={() => setTokenToRevoke(null)}
          onDone={() => {
            setTokenToRevoke(null)
            void tokens.refetch()
          }}
        >
          <p>The display will be signed out immediately, and its link will stop working.</p>
        </RemoveDialog>
      )}
    </>
  )
}

function CreateWallTokenForm({ onCreated }: { onCreated: (token: NewWallToken) => void }) {
  const [name, setName] = useDraft('wall name', '')
  const [days, setDays] = useDraft('wall expiry', '')
  const create = useMutation({
    mutationFn: () => createWallToken(name.trim(), days === '' ? null : Number(days)),
    onSuccess: onCreated,
  })
  return (
    <Form
      submitLabel="Create link"
      busyLabel="Creating…"
      busy={create.isPending}
      error={create.error}
      onSubmit={() => create.mutate()}
    >
      <Field
        label="Name"
        value={name}
        onChange={(event) => setName(event.target.value)}
        placeholder="Hallway display"
        maxLength={64}
        required
      />
      <Select label="Expires" value={days} options={expiryOptions} onChange={setDays} />
    </Form>
  )
}
