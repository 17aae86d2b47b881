import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { NewPasswordField } from '../../components/forms/NewPasswordField.tsx'
import { DescriptionList } from '../../components/layout/DescriptionList.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { messageForCode } from '../../lib/api/messageForCode.ts'
import { isSsoSession } from '../../lib/auth/tokens.ts'
import { capitalize } from '../../lib/format.ts'
import { changePassword } from '../auth/api.ts'
import { SecondFactorsPanel } from '../auth/second-factors/SecondFactorsPanel.tsx'
import { useSessionStore } from '../auth/store.ts'
import { OwnLinkPanel } from '../messenger/OwnLinkPanel.tsx'
import { SessionPanel } from './SessionPanel.tsx'

export default function AccountSettings() {
  const user = useSessionStore((session) => session.user) ?? ''
  const role = useSessionStore((session) => session.role)
  return (
    <>
      <Panel title="Profile">
        <div className="settings-facts">
          <DescriptionList
            rows={[
              ['User name', user],
              ['Role', role && capitalize(role)],
            ]}
          />
        </div>
      </Panel>
      <Panel title="Password">
        {isSsoSession() ? (
          <p>You sign in through single sign-on. Change your password at your provider.</p>
        ) : (
          <PasswordForm user={user} />
        )}
      </Panel>
      <SecondFactorsPanel />
      <OwnLinkPanel />
      <SessionPanel allUsers={false} />
    </>
  )
}

function PasswordForm({ user }: { user: string }) {
  const queryClient = useQueryClient()
  const [currentPassword, setCurrentPassword] = useState('')
  const [newPassword, setNewPassword] = useState('')
  const [keepAccess, setKeepAccess] = useState(false)
  const change = useMutation({
    mutationFn: () => changePassword(currentPassword, newPassword, keepAccess),
    onSuccess: () => {
      setCurrentPassword('')
      setNewPassword('')
      void queryClient.invalidateQueries({ queryKey: ['sessions'] })
    },
  })
  const passwordError = messageForCode(change.error, 'PASSWORD_WRONG')
  return (
    <Form
      submitLabel="Change password"
      busyLabel="Changing…"
      busy={change.isPending}
      error={passwordError ? null : change.error}
      onSubmit={() => change.mutate()}
    >
      <input type="hidden" autoComplete="username" value={user} readOnly />
      <Field
        label="Current password"
        type="password"
        autoComplete="current-password"
        value={currentPassword}
        onChange={(event) => setCurrentPassword(event.target.value)}
        error={passwordError}
        required
      />
      <NewPasswordField label="New password" user={user} value={newPassword} onChange={setNewPassword} />
      <Checkbox
        label="Keep my connected apps"
        hint="Otherwise they are revoked, and must be connected again."
        checked={keepAccess}
        onChange={setKeepAccess}
      />
      {change.isSuccess && (
        <p role="status">
          <StatusIcon shape="disc" tone="good" /> Password changed. Your other sessions were signed out.
        </p>
      )}
    </Form>
  )
}
