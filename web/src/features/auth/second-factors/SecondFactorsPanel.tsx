import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import { RowButton } from '../../../components/RowButton.tsx'
import { Badge } from '../../../components/status/Badge.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { SecondFactorsView } from '../../../contract/rest.gen.ts'
import { isSsoSession } from '../../../lib/auth/tokens.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import { AddFactorButtons } from './AddFactorButtons.tsx'
import { factorPolicyQuery, factorsQuery, removePasskey, removeTotp, replaceRecoveryCodes } from './api.ts'
import { PasswordDialog } from './PasswordDialog.tsx'
import { RecoveryCodesDialog } from './RecoveryCodesDialog.tsx'

type FactorDialog =
  | { readonly kind: 'remove'; readonly name: string; readonly remove: (password: string) => Promise<void> }
  | { readonly kind: 'replaceCodes' }
  | { readonly kind: 'showCodes'; readonly codes: readonly string[] }

/** The signed-in user's passkeys, authenticator app and recovery codes. */
export function SecondFactorsPanel() {
  const queryClient = useQueryClient()
  const factors = useQuery(factorsQuery)
  const [dialog, setDialog] = useState<FactorDialog | null>(null)
  const close = () => setDialog(null)
  const closeAndRefresh = () => {
    close()
    for (const queryKey of [factorsQuery.queryKey, factorPolicyQuery.queryKey, ['sessions']]) {
      void queryClient.invalidateQueries({ queryKey })
    }
  }
  return (
    <Panel title="Two-factor authentication">
      <div className="stack">
        <QueryBoundary subject="second factors" query={factors}>
          {(view) => <FactorList factors={view} onOpenDialog={setDialog} />}
        </QueryBoundary>
        {factors.data && <AddFactorButtons hasTotp={factors.data.totp} onDone={closeAndRefresh} />}
      </div>
      {dialog?.kind === 'remove' && (
        <PasswordDialog
          title={`Remove ${dialog.name}?`}
          submitLabel="Remove factor"
          danger
          onSubmit={(password) => dialog.remove(password).then(closeAndRefresh)}
          onClose={close}
        >
          <p>Your other sessions will be signed out.</p>
        </PasswordDialog>
      )}
      {dialog?.kind === 'replaceCodes' && (
        <PasswordDialog
          title="Replace recovery codes?"
          submitLabel="Replace codes"
          onSubmit={async (password) =>
            setDialog({ kind: 'showCodes', codes: (await replaceRecoveryCodes(password)).recoveryCodes })
          }
          onClose={close}
        >
          <p>Your current codes will stop working.</p>
        </PasswordDialog>
      )}
      {dialog?.kind === 'showCodes' && <RecoveryCodesDialog codes={dialog.codes} onClose={closeAndRefresh} />}
    </Panel>
  )
}

interface FactorListProps {
  readonly factors: SecondFactorsView
  readonly onOpenDialog: (dialog: FactorDialog) => void
}

function FactorList({ factors, onOpenDialog }: FactorListProps) {
  if (!factors.totp && factors.passkeys.length === 0) {
    return (
      <p className="dim">
        {isSsoSession()
          ? 'Your identity provider checks your second factor at sign-in. A passkey here is used only for approvals.'
          : 'No second factor. Add one to protect your account if your password is stolen.'}
      </p>
    )
  }
  return (
    <ul className="rows" aria-label="Second factors">
      {factors.passkeys.map(({ id, name, host, createdAt, lastUsedAt }) => (
        <li key={id}>
          <div className="row-main">
            <b>{name}</b>
            <span className="row-description">
              Passkey for {host} · Added {formatTimestamp(createdAt)} ·{' '}
              {lastUsedAt === null ? 'Never used' : `Last used ${formatTimestamp(lastUsedAt)}`}
            </span>
          </div>
          <RowButton
            label="Remove"
            subject={`passkey ${name}`}
            danger
            onClick={() =>
              onOpenDialog({
                kind: 'remove',
                name: `passkey ${name}`,
                remove: (password) => removePasskey(id, password),
              })
            }
          />
        </li>
      ))}
      {factors.totp && (
        <li>
          <div className="row-main">
            <b>Authenticator app</b>
            <span className="row-description">Six-digit codes (TOTP)</span>
          </div>
          <RowButton
            label="Remove"
            subject="authenticator app"
            danger
            onClick={() => onOpenDialog({ kind: 'remove', name: 'authenticator app', remove: removeTotp })}
          />
        </li>
      )}
      <li>
        <div className="row-main">
          <b>Recovery codes</b>
          <Badge tone={factors.recoveryCodesLeft < 3 ? 'warn' : 'neutral'}>
            {factors.recoveryCodesLeft} left
          </Badge>
        </div>
        <RowButton
          label="Replace"
          subject="recovery codes"
          onClick={() => onOpenDialog({ kind: 'replaceCodes' })}
        />
      </li>
    </ul>
  )
}
