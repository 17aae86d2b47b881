import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { DescriptionList } from '../../../components/layout/DescriptionList.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { RowButton } from '../../../components/RowButton.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { AccountRole, SecondFactorPolicyView } from '../../../contract/rest.gen.ts'
import { capitalize } from '../../../lib/format.ts'
import { factorPolicyQuery, factorsQuery, resetFactors, setFactorPolicy } from './api.ts'
import { PasswordDialog } from './PasswordDialog.tsx'

const ROLES: readonly (readonly [AccountRole, string])[] = [
  ['admin', 'administrators'],
  ['operator', 'operators'],
  ['viewer', 'viewers'],
]

const describeRoles = (roles: readonly AccountRole[]): string =>
  ROLES.filter(([role]) => roles.includes(role))
    .map(([, name]) => name)
    .join(', ')

/** Lets an administrator require a second factor per role, and reset a user's lost factors. */
export function FactorPolicyPanel() {
  const queryClient = useQueryClient()
  const policy = useQuery(factorPolicyQuery)
  const [dialog, setDialog] = useState<{ kind: 'edit' } | { kind: 'reset'; user: string } | null>(null)
  const close = () => setDialog(null)
  const closeAndRefresh = () => {
    close()
    for (const queryKey of [factorPolicyQuery.queryKey, factorsQuery.queryKey, ['sessions'], ['users']]) {
      void queryClient.invalidateQueries({ queryKey })
    }
  }
  return (
    <Panel
      title="Two-factor policy"
      actions={
        policy.data && (
          <button type="button" className="btn" onClick={() => setDialog({ kind: 'edit' })}>
            Edit policy
          </button>
        )
      }
    >
      <QueryBoundary subject="the two-factor policy" query={policy}>
        {({ requiredRoles, operatorPasskeyApproval, enrolledUsers }) => (
          <div className="stack">
            <div className="settings-facts">
              <DescriptionList
                rows={[
                  ['Required for', capitalize(describeRoles(requiredRoles) || 'no role')],
                  [
                    'Passkey approval',
                    operatorPasskeyApproval ? 'Administrators and operators' : 'Administrators only',
                  ],
                ]}
              />
            </div>
            {enrolledUsers.length === 0 ? (
              <p className="dim">No account has a second factor.</p>
            ) : (
              <ul className="rows" aria-label="Accounts with a second factor">
                {enrolledUsers.map((user) => (
                  <li key={user}>
                    <div className="row-main">
                      <b>{user}</b>
                      <span className="row-description">Has a second factor</span>
                    </div>
                    <RowButton
                      label="Reset factors"
                      subject={`of ${user}`}
                      onClick={() => setDialog({ kind: 'reset', user })}
                    />
                  </li>
                ))}
              </ul>
            )}
          </div>
        )}
      </QueryBoundary>
      {dialog?.kind === 'edit' && policy.data && (
        <PolicyDialog policy={policy.data} onDone={closeAndRefresh} onClose={close} />
      )}
      {dialog?.kind === 'reset' && (
        <PasswordDialog
          title={`Reset the second factors of ${dialog.user}?`}
          submitLabel="Reset factors"
          danger
          onSubmit={(password) => resetFactors(dialog.user, password).then(closeAndRefresh)}
          onClose={close}
        >
          <p>
            The account’s passkeys, authenticator app and recovery codes will be removed, and its sessions
            will end.
          </p>
        </PasswordDialog>
      )}
    </Panel>
  )
}

interface PolicyDialogProps {
  readonly policy: SecondFactorPolicyView
  readonly onDone: () => void
  readonly onClose: () => void
}

function PolicyDialog({ policy, onDone, onClose }: PolicyDialogProps) {
  const [requiredRoles, setRequiredRoles] = useState(policy.requiredRoles)
  const [operatorPasskeyApproval, setOperatorPasskeyApproval] = useState(policy.operatorPasskeyApproval)
  return (
    <PasswordDialog
      title="Edit two-factor policy"
      submitLabel="Save policy"
      onSubmit={(password) =>
        setFactorPolicy({ requiredRoles, operatorPasskeyApproval, password }).then(onDone)
      }
      onClose={onClose}
    >
      <p>Users who lack a required factor will be signed out, and must add one at their next sign-in.</p>
      {ROLES.map(([role, name]) => (
        <Checkbox
          key={role}
          label={`Require for ${name}`}
          checked={requiredRoles.includes(role)}
          onChange={(checked) =>
            setRequiredRoles(
              checked ? [...requiredRoles, role] : requiredRoles.filter((other) => other !== role),
            )
          }
        />
      ))}
      <Checkbox
        label="Let operators approve with a passkey"
        hint="Every operator can then approve ORANGE actions without knowing the approval passphrase."
        checked={operatorPasskeyApproval}
        onChange={setOperatorPasskeyApproval}
      />
    </PasswordDialog>
  )
}
