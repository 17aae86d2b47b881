import { updateUser, revokeSession, deleteUser, getSessions, getUsers } from '../../auth/api.ts'
import type { Role, UserView } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { formatCount, formatTimestamp } from '../../../lib/format.ts'
import { SessionList } from '../account/SessionList.tsx'
import { useDraft } from '../../auth/useDraft.ts'
import { ConfirmDialog } from '../../../components/TitledDialog.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import { AddUserDialog } from './AddUserDialog.tsx'
import { ResetPasswordDialog } from './ResetPasswordDialog.tsx'
import { roleOptions } from './roles.ts'

type Asking = { readonly what: 'add' } | { readonly what: 'reset' | 'remove'; readonly user: UserView } | null

export default function UserSettings() {
  return (
    <>
      <Accounts />
      <Everybody />
    </>
  )
}

/** Where everybody is signed in, wall displays included. */
function Everybody() {
  const asked = useAnswer('sessions of all', () => getSessions(true))
  const { busy, refusal, run } = useOrder()
  return (
    <section className="settings-block" aria-labelledby="everybody-title">
      <h2 id="everybody-title">Who is signed in</h2>
      <QueryBoundary subject="sessions" query={asked}>
        {(list) => (
          <SessionList
            list={list}
            busy={busy}
            named
            onEnd={(id) => void run(() => revokeSession(id)).then(asked.reload)}
          />
        )}
      </QueryBoundary>
      <ErrorMessage error={refusal} />
    </section>
  )
}

function Accounts() {
  const asked = useAnswer('users', getUsers)
  const [asking, setAsking] = useDraft<Asking>('users', null)
  const { busy, refusal, run, clear } = useOrder()
  const close = () => {
    clear()
    setAsking(null)
  }
  const done = () => {
    close()
    asked.reload()
  }
  const changeRole = (user: UserView, role: Role) =>
    void run(async () => void (await updateUser(user.name, { role }))).then(asked.reload)
  return (
    <section className="settings-block">
      <QueryBoundary subject="accounts" query={asked}>
        {(list) => (
          <ul className="rows" aria-label="Accounts">
            {list.map((user) => (
              <Row key={user.name} user={user} busy={busy} onAsk={setAsking} onRole={changeRole} />
            ))}
          </ul>
        )}
      </QueryBoundary>
      {asking === null && <ErrorMessage error={refusal} />}
      <div className="form-buttons">
        <button type="button" className="btn btn-strong" onClick={() => setAsking({ what: 'add' })}>
          Add an account
        </button>
      </div>
      {asking?.what === 'add' && <AddUserDialog onClose={close} onDone={done} />}
      {asking?.what === 'reset' && <ResetPasswordDialog user={asking.user.name} onClose={close} onDone={done} />}
      {asking?.what === 'remove' && (
        <ConfirmDialog
          title={`Remove ${asking.user.name}?`}
          action="Remove"
          busy={busy}
          onClose={close}
          onConfirm={() => void run(() => deleteUser(asking.user.name)).then((ok) => ok && done())}
        >
          <p>
            The account goes
            {asking.user.sessions > 0 && `, and its ${formatCount(asking.user.sessions, 'session')} with it`}. What
            it did stays in the record.
          </p>
          <ErrorMessage error={refusal} />
        </ConfirmDialog>
      )}
    </section>
  )
}

interface RowProps {
  readonly user: UserView
  readonly busy: boolean
  readonly onAsk: (asking: Asking) => void
  readonly onRole: (user: UserView, role: Role) => void
}

const Row = ({ user, busy, onAsk, onRole }: RowProps) => (
  <li>
    <div className="row-main">
      <b>{user.name}</b>
      {user.you && <span className="tag tag-strong">you</span>}
      <span className="row-about">
        {user.seenAt === null ? 'never seen' : `seen ${formatTimestamp(user.seenAt)}`} ·{' '}
        {formatCount(user.sessions, 'session')} · password set {formatTimestamp(user.passwordAt)}
      </span>
    </div>
    <div className="row-buttons">
      <select
        className="field row-choice"
        aria-label={`Role of ${user.name}`}
        value={user.role}
        disabled={busy || user.you}
        onChange={(event) => onRole(user, event.target.value as Role)}
      >
        {roleOptions.map(({ role }) => (
          <option key={role} value={role}>
            {role}
          </option>
        ))}
      </select>
      <button type="button" className="btn" disabled={busy} onClick={() => onAsk({ what: 'reset', user })}>
        Reset password<span className="sr-only"> of {user.name}</span>
      </button>
      <button
        type="button"
        className="btn btn-danger"
        disabled={busy || user.you}
        onClick={() => onAsk({ what: 'remove', user })}
      >
        Remove<span className="sr-only"> {user.name}</span>
      </button>
    </div>
  </li>
)
