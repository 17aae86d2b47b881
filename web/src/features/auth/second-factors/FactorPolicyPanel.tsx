import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { CurrentPasswordField, isPasswordError } from '../../../components/forms/CurrentPasswordField.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { DescriptionList } from '../../../components/layout/DescriptionList.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { RowButton } from '../../../components/RowButton.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { AccountRole, SecondFactorPolicyView } from '../../../contract/rest.gen.ts'
import { useSettingsForm } from '../../../hooks/useSettingsForm.ts'
import { refetchQuery } from '../../../lib/api/queryClient.ts'
import type { Versioned } from '../../../lib/api/versions.ts'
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
  readonly policy: Versioned<SecondFactorPolicyView>
  readonly onDone: () => void
  readonly onClose: () => void
}

function PolicyDialog({ policy, onDone, onClose }: PolicyDialogProps) {
  const [password, setPassword] = useState('')
  const form = useSettingsForm({
    stored: policy,
    toValues: ({ requiredRoles, operatorPasskeyApproval }) => ({ requiredRoles, operatorPasskeyApproval }),
    save: (values, { version }) => setFactorPolicy({ ...values, password }, version),
    reload: () => refetchQuery(factorPolicyQuery),
    onSaved: onDone,
  })
  const { requiredRoles, operatorPasskeyApproval } = form.values
  return (
    <TitledDialog title="Edit two-factor policy" onClose={onClose}>
      <Form
        submitLabel="Save policy"
        busy={form.isSaving}
        error={isPasswordError(form.error) ? null : form.error}
        onSubmit={() => form.submit()}
        onCancel={onClose}
      >
        <p>Users who lack a required factor will be signed out, and must add one at their next sign-in.</p>
        {ROLES.map(([role, name]) => (
          <Checkbox
            key={role}
            label={`Require for ${name}`}
            checked={requiredRoles.includes(role)}
            onChange={(checked) =>
              form.update({
                requiredRoles: checked
                  ? [...requiredRoles, role]
                  : requiredRoles.filter((other) => other !== role),
              })
            }
          />
        ))}
        <Checkbox
          label="Let operators approve with a passkey"
          hint="Every operator can then approve ORANGE actions without knowing the approval passphrase."
          checked={operatorPasskeyApproval}
          onChange={(checked) => form.update({ operatorPasskeyApproval: checked })}
        />
        <CurrentPasswordField value={password} onChange={setPassword} error={form.error} />
      </Form>
    </TitledDialog>
  )
}
