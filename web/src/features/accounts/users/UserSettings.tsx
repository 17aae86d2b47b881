import { useQuery, useQueryClient } from '@tanstack/react-query'
import { describeScope } from '../../../components/forms/ScopeFields.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { RowButton } from '../../../components/RowButton.tsx'
import { Badge } from '../../../components/status/Badge.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { UserView } from '../../../contract/rest.gen.ts'
import { capitalize, formatCount, formatTimestamp } from '../../../lib/format.ts'
import { getUsers } from '../../auth/api.ts'
import { FactorPolicyPanel } from '../../auth/second-factors/FactorPolicyPanel.tsx'
import { useDraft } from '../../auth/useDraft.ts'
import { SessionPanel } from '../SessionPanel.tsx'
import { AddUserDialog } from './AddUserDialog.tsx'
import { ChangeRoleDialog } from './ChangeRoleDialog.tsx'
import { EditScopeDialog } from './EditScopeDialog.tsx'
import { RemoveUserDialog } from './RemoveUserDialog.tsx'
import { ResetPasswordDialog } from './ResetPasswordDialog.tsx'
import { SignInPolicyPanel } from './SignInPolicyPanel.tsx'

type UserDialog =
  | { readonly kind: 'add' }
  | { readonly kind: 'reset' | 'role' | 'scope' | 'remove'; readonly user: UserView }

export default function UserSettings() {
  const queryClient = useQueryClient()
  const users = useQuery({ queryKey: ['users'], queryFn: getUsers })
  const [dialog, setDialog] = useDraft<UserDialog | null>('users', null)
  const refresh = () => {
    void users.refetch()
    void queryClient.invalidateQueries({ queryKey: ['sessions'] })
    void queryClient.invalidateQueries({ queryKey: ['second-factor-policy'] })
  }
  const close = () => setDialog(null)
  const closeAndRefresh = () => {
    close()
    refresh()
  }
  return (
    <>
      <Panel
        title="Accounts"
        actions={
          <button type="button" className="btn btn-strong" onClick={() => setDialog({ kind: 'add' })}>
            Add user
          </button>
        }
      >
        <QueryBoundary subject="users" query={users}>
          {(list) => (
            <ul className="rows" aria-label="Users">
              {list.map((user) => (
                <UserRow key={user.name} user={user} now={users.dataUpdatedAt} onOpenDialog={setDialog} />
              ))}
            </ul>
          )}
        </QueryBoundary>
      </Panel>
      <SignInPolicyPanel />
      <FactorPolicyPanel />
      <SessionPanel allUsers />
      {dialog?.kind === 'add' && <AddUserDialog onClose={close} onDone={closeAndRefresh} />}
      {dialog?.kind === 'reset' && (
        <ResetPasswordDialog user={dialog.user.name} onClose={close} onDone={closeAndRefresh} />
      )}
      {dialog?.kind === 'scope' && (
        <EditScopeDialog user={dialog.user} onClose={close} onDone={closeAndRefresh} />
      )}
      {dialog?.kind === 'remove' && (
        <RemoveUserDialog user={dialog.user.name} onClose={close} onDone={closeAndRefresh} />
      )}
      {dialog?.kind === 'role' && (
        <ChangeRoleDialog user={dialog.user} onClose={close} onDone={closeAndRefresh} />
      )}
    </>
  )
}

interface UserRowProps {
  readonly user: UserView
  readonly now: number
  readonly onOpenDialog: (dialog: UserDialog) => void
}

const UserRow = ({ user, now, onOpenDialog }: UserRowProps) => (
  <li>
    <div className="row-main">
      <b>{user.name}</b>
      <Badge>{capitalize(user.role)}</Badge>
      {user.you && <Badge tone="accent">You</Badge>}
      <span className="row-description">
        {user.seenAt === null ? 'Never signed in' : `Last active ${formatTimestamp(user.seenAt)}`} ·{' '}
        {formatCount(user.sessions, 'session')} ·{' '}
        {user.sso ? 'Single sign-on' : `Password set ${formatTimestamp(user.passwordAt)}`}
      </span>
      {user.scope && <span className="row-description">Scope: {describeScope(user.scope)}</span>}
      {user.signInDueAt && (
        <span className="row-description">
          {Date.parse(user.signInDueAt) > now
            ? `Keys, apps and links need a sign-in by ${formatTimestamp(user.signInDueAt)}`
            : 'Keys, apps and links are suspended until the next sign-in'}
        </span>
      )}
    </div>
    <div className="row-buttons">
      <RowButton
        label="Change role"
        subject={`of ${user.name}`}
        disabled={user.you || user.sso}
        onClick={() => onOpenDialog({ kind: 'role', user })}
      />
      {user.role !== 'admin' && (
        <RowButton
          label="Edit scope"
          subject={`of ${user.name}`}
          onClick={() => onOpenDialog({ kind: 'scope', user })}
        />
      )}
      <RowButton
        label="Reset password"
        subject={`of ${user.name}`}
        disabled={user.sso}
        onClick={() => onOpenDialog({ kind: 'reset', user })}
      />
      <RowButton
        label="Remove"
        subject={user.name}
        danger
        disabled={user.you}
        onClick={() => onOpenDialog({ kind: 'remove', user })}
      />
    </div>
  </li>
)
