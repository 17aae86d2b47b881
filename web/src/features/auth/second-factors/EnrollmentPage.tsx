import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { Wordmark } from '../../../components/Wordmark.tsx'
import { useConnectionStore } from '../../../lib/api/connectionStore.ts'
import { restoreSession, signOut } from '../session.ts'
import { useSessionStore } from '../store.ts'
import { AddFactorButtons } from './AddFactorButtons.tsx'

/** Replaces every page until the user has added the second factor that their role requires. */
export default function EnrollmentPage() {
  const user = useSessionStore((session) => session.user)
  const signOutError = useConnectionStore((connection) => connection.error)
  return (
    <main className="splash">
      <Wordmark large />
      <div className="login card">
        <h1>Add a second factor</h1>
        <p>An administrator requires two-factor authentication for your account, {user}.</p>
        <AddFactorButtons onDone={() => void restoreSession()} />
        <ErrorMessage error={signOutError} />
        <button type="button" className="btn btn-bare" onClick={() => void signOut()}>
          Sign out
        </button>
      </div>
    </main>
  )
}
