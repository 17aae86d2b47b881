import { type FormEvent, useId, useState } from 'react'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { Wordmark } from '../../components/Wordmark.tsx'
import { signIn } from './session.ts'
import { useSessionStore } from './store.ts'

export function LoginPage() {
  const expired = useSessionStore((session) => session.expired)
  const signOutReason = useSessionStore((session) => session.signOutReason)
  const [busy, setBusy] = useState(false)
  const [error, setError] = useState<string | null>(null)
  const id = useId()

  async function submit(event: FormEvent<HTMLFormElement>) {
    event.preventDefault()
    const form = new FormData(event.currentTarget)
    setBusy(true)
    setError(null)
    try {
      await signIn(String(form.get('user')), String(form.get('password')))
    } catch (cause) {
      setError(cause instanceof Error ? cause.message : 'Sign-in failed')
      setBusy(false)
    }
  }

  return (
    <main className="splash">
      <Wordmark large />
      <form className="login card" onSubmit={(event) => void submit(event)} aria-labelledby={`${id}-title`}>
        <h1 id={`${id}-title`}>Sign in</h1>
        {expired && !error && (
          <p className="login-note" role="status">
            Your session has ended. {signOutReason ?? 'Sign in to continue.'}
          </p>
        )}
        <label htmlFor={`${id}-user`}>User</label>
        <input
          id={`${id}-user`}
          className="field"
          name="user"
          autoComplete="username"
          autoCapitalize="none"
          spellCheck={false}
          required
        />
        <label htmlFor={`${id}-password`}>Password</label>
        <input
          id={`${id}-password`}
          className="field"
          name="password"
          type="password"
          autoComplete="current-password"
          required
          aria-invalid={error !== null}
          aria-describedby={error ? `${id}-error` : undefined}
        />
        {error && (
          <p id={`${id}-error`} className="login-error" role="alert">
            <StatusIcon shape="cross" tone="bad" /> {error}
          </p>
        )}
        <button type="submit" className="btn btn-strong" disabled={busy}>
          {busy ? 'Signing in…' : 'Sign in'}
        </button>
      </form>
    </main>
  )
}
