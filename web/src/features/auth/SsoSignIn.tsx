import { useEffect, useState } from 'react'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { api } from '../../lib/api/request.ts'
import { redirectToProvider, takeProviderResponse } from '../../lib/auth/sso.ts'
import { signInWithSso } from './session.ts'

/** Offers single sign-on, and completes it when the browser returns from the provider. */
export function SsoSignIn() {
  const [providerName, setProviderName] = useState<string | null>(null)
  const [busy, setBusy] = useState(false)
  const [error, setError] = useState<unknown>(null)

  useEffect(() => {
    // If this fails, the password form still works and reports the cause.
    api.get('/api/auth/oidc').then(
      ({ name }) => setProviderName(name),
      () => {},
    )
    const response = takeProviderResponse()
    if (response) {
      setBusy(true)
      signInWithSso(response)
        .catch(setError)
        .finally(() => setBusy(false))
    }
  }, [])

  function start() {
    setBusy(true)
    setError(null)
    // Also reset after a redirect, because the Back button can restore this page.
    redirectToProvider()
      .catch(setError)
      .finally(() => setBusy(false))
  }

  return (
    <>
      {providerName && (
        <button type="button" className="btn" disabled={busy} onClick={start}>
          {busy ? `Contacting ${providerName}…` : `Continue with ${providerName}`}
        </button>
      )}
      <ErrorMessage error={error} />
    </>
  )
}
