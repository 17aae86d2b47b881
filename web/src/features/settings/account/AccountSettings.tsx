import { useState } from 'react'
import { changePassword, revokeOtherSessions, revokeSession, getSessions } from '../../auth/api.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { SessionList } from './SessionList.tsx'
import { useSessionStore } from '../../auth/store.ts'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { NewPasswordField } from '../../../components/NewPasswordField.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'

export default function AccountSettings() {
  const user = useSessionStore((session) => session.user) ?? ''
  const role = useSessionStore((session) => session.role)
  const asked = useAnswer('sessions', () => getSessions(false))
  const ending = useOrder()
  const end = (work: () => Promise<void>) => void ending.run(work).then(asked.reload)
  return (
    <>
      <section className="settings-block">
        <p>
          You are <b>{user}</b> <span className="tag">{role}</span>
        </p>
      </section>
      <section className="settings-block" aria-labelledby="password-title">
        <h2 id="password-title">Password</h2>
        <Password user={user} onChanged={asked.reload} />
      </section>
      <section className="settings-block" aria-labelledby="sessions-title">
        <h2 id="sessions-title">Where you are signed in</h2>
        <QueryBoundary subject="sessions" query={asked}>
          {(list) => (
            <>
              <SessionList list={list} busy={ending.busy} onEnd={(id) => end(() => revokeSession(id))} />
              {list.length > 1 && (
                <div className="form-buttons">
                  <button
                    type="button"
                    className="btn"
                    disabled={ending.busy}
                    onClick={() => end(revokeOtherSessions)}
                  >
                    Sign out everywhere else
                  </button>
                </div>
              )}
            </>
          )}
        </QueryBoundary>
        <ErrorMessage error={ending.refusal} />
      </section>
    </>
  )
}

function Password({ user, onChanged }: { user: string; onChanged: () => void }) {
  const { busy, refusal, run } = useOrder()
  const [current, setCurrent] = useState('')
  const [next, setNext] = useState('')
  const [changed, setChanged] = useState(false)
  async function submit() {
    setChanged(false)
    if (!(await run(() => changePassword(current, next)))) {
      return
    }
    setCurrent('')
    setNext('')
    setChanged(true)
    onChanged()
  }
  return (
    <Form
      submitLabel="Change the password"
      busyLabel="Changing…"
      busy={busy}
      error={refusal?.code === 'PASSWORD_WRONG' ? null : refusal}
      onSubmit={submit}
    >
      <input type="hidden" autoComplete="username" value={user} readOnly />
      <Field
        label="Current password"
        type="password"
        autoComplete="current-password"
        value={current}
        onChange={(event) => setCurrent(event.target.value)}
        error={refusal?.code === 'PASSWORD_WRONG' ? refusal.words : null}
        required
      />
      <NewPasswordField label="New password" user={user} value={next} onChange={setNext} />
      {changed && (
        <p role="status">
          <StatusIcon shape="disc" tone="good" /> Changed. You were signed out everywhere else.
        </p>
      )}
    </Form>
  )
}
