import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { getConsent } from './api.ts'
import { ConsentForm } from './ConsentForm.tsx'
import './consent.css'

/** The OAuth authorization endpoint. It never leaves for the app's URL without a click. */
export default function ConsentPage() {
  useDocumentTitle('Connect an app')
  // Read once and unparsed, so that the request that is approved is exactly the one that was shown.
  const [search] = useState(() => window.location.search)
  const hasRequest = search !== ''
  const consent = useQuery({
    queryKey: ['oauthConsent', search],
    queryFn: () => getConsent(search),
    enabled: hasRequest,
  })
  return (
    <main className="splash">
      <div className="card consent">
        <h1>Connect an app</h1>
        {!hasRequest && (
          <p>To connect an app, add this server’s MCP URL in the app. It then opens this page.</p>
        )}
        {consent.isLoading && <p role="status">Loading…</p>}
        <ErrorMessage error={consent.error} />
        {consent.isSuccess ? (
          <ConsentForm search={search} request={consent.data} />
        ) : (
          <Link className="link" to="/">
            Open the dashboard
          </Link>
        )}
      </div>
    </main>
  )
}
