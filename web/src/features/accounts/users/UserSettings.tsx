import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { describeScope } from '../../../components/forms/ScopeFields.tsx'
import { Select } from '../../../components/forms/Select.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../../components/overlays/RemoveDialog.tsx'
import { RowButton } from '../../../components/RowButton.tsx'
import { Badge } from '../../../components/status/Badge.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { Role, UserView } from '../../../contract/rest.gen.ts'
import { formatCount, formatTimestamp } from '../../../lib/format.ts'
import { deleteUser, getUsers, updateUser } from '../../auth/api.ts'
import { FactorPolicyPanel } from '../../auth/second-factors/FactorPolicyPanel.tsx'
import { useDraft } from '../../auth/useDraft.ts'
import { SessionPanel } from '../SessionPanel.tsx'
import { AddUserDialog } from './AddUserDialog.tsx'
import { EditScopeDialog } from './EditScopeDialog.tsx'
import { ResetPasswordDialog } from './ResetPasswordDialog.tsx'
import { roleOptions } from './roles.ts'
import { SignInPolicyPanel } from './SignInPolicyPanel.tsx'

type UserDialog =
  | { readonly kind: 'add' }
  | { readonly kind: 'reset' | 'scope' | 'remove'; readonly user: UserView }

export default function UserSettings() {
  const queryClient = useQueryClient()
  const users = useQuery({ queryKey: ['users'], queryFn: getUsers })
  const [dialog, setDialog] = useDraft<UserDialog | null>('users', null)
  const refresh = () => {
    void users.refetch()
    void queryClient.invalidateQueries({ queryKey: ['sessions'] })
    void queryClient.invalidateQueries({ queryKey: ['second-factor-policy'] })
  }
  const changeRole = useMutation({
    mutationFn: ({ name, role }: { name: string; role: Role }) => updateUser(name, { role }),
    onSettled: refresh,
  })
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
                <UserRow
                  key={user.name}
                  user={user}
                  busy={changeRole.isPending}
                  onOpenDialog={setDialog}
                  onRoleChange={(role) => changeRole.mutate({ name: user.name, role })}
                />
              ))}
            </ul>
          )}
        </QueryBoundary>
        <ErrorMessage error={changeRole.error} />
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
        <RemoveDialog
          title={`Remove ${dialog.user.name}?`}
          confirmLabel="Remove user"
          remove={() => deleteUser(dialog.user.name)}
          onDone={closeAndRefresh}
          onClose={close}
        >
          <p>
            The account will be deleted
            {dialog.user.sessions > 0 && `, and its ${formatCount(dialog.user.sessions, 'session')} will end`}
            . Its API keys and chats will be deleted, its approval requests withdrawn and its schedules
            paused. Its audit entries are kept.
          </p>
        </RemoveDialog>
      )}
    </>
  )
}

interface UserRowProps {
  readonly user: UserView
  readonly busy: boolean
  readonly onOpenDialog: (dialog: UserDialog) => void
  readonly onRoleChange: (role: Role) => void
}

/** Such an account has no password, and its role follows the group mappings. */

const UserRow = ({ user, busy, onOpenDialog, onRoleChange }: UserRowProps) => (
  <li>
    <div className="row-main">
      <b>{user.name}</b>
      {user.you && <Badge tone="accent">You</Badge>}
      <span className="row-description">
        {user.seenAt === null ? 'Never signed in' : `Last active ${formatTimestamp(user.seenAt)}`} ·{' '}
        {formatCount(user.sessions, 'session')} ·{' '}
        {user.sso ? 'Single sign-on' : `Password set ${formatTimestamp(user.passwordAt)}`}
      </span>
      {user.scope && <span className="row-description">Scope: {describeScope(user.scope)}</span>}
    </div>
    <div className="row-buttons">
      <Select
        label={`Role of ${user.name}`}
        hideLabel
        value={user.role}
        options={roleOptions}
        disabled={busy || user.you || user.sso}
        onChange={(role) => onRoleChange(role as Role)}
      />
      {user.role !== 'admin' && (
        <RowButton
          label="Edit scope"
          subject={`of ${user.name}`}
          disabled={busy}
          onClick={() => onOpenDialog({ kind: 'scope', user })}
        />
      )}
      <RowButton
        label="Reset password"
        subject={`of ${user.name}`}
        disabled={busy || user.sso}
        onClick={() => onOpenDialog({ kind: 'reset', user })}
      />
      <RowButton
        label="Remove"
        subject={user.name}
        danger
        disabled={busy || user.you}
        onClick={() => onOpenDialog({ kind: 'remove', user })}
      />
    </div>
  </li>
)
