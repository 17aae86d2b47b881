import { type FormEvent, lazy, Suspense, useId, useState } from 'react'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { Wordmark } from '../../components/Wordmark.tsx'
import { ApiError } from '../../lib/api/http.ts'
import { SsoSignIn } from './SsoSignIn.tsx'
import type { PendingSignIn } from './second-factors/SecondFactorForm.tsx'
import { signIn } from './session.ts'
import { useSessionStore } from './store.ts'

const SecondFactorForm = lazy(() => import('./second-factors/SecondFactorForm.tsx'))

export function LoginPage() {
  const expired = useSessionStore((session) => session.expired)
  const signOutReason = useSessionStore((session) => session.signOutReason)
  const [busy, setBusy] = useState(false)
  const [error, setError] = useState<string | null>(null)
  const [pending, setPending] = useState<PendingSignIn | null>(null)
  const id = useId()

  async function submit(event: FormEvent<HTMLFormElement>) {
    event.preventDefault()
    const form = new FormData(event.currentTarget)
    const user = String(form.get('user'))
    const password = String(form.get('password'))
    setBusy(true)
    setError(null)
    try {
      await signIn(user, password)
    } catch (cause) {
      if (cause instanceof ApiError && cause.secondFactor) {
        setPending({ user, password, prompt: cause.secondFactor })
      } else {
        setError(cause instanceof Error ? cause.message : 'Sign-in failed')
      }
      setBusy(false)
    }
  }

  if (pending) {
    return (
      <main className="splash">
        <Wordmark large />
        <Suspense>
          <SecondFactorForm pending={pending} onBack={() => setPending(null)} />
        </Suspense>
      </main>
    )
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
        <SsoSignIn />
      </form>
    </main>
  )
}
