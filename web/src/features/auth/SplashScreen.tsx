import { Notice } from '../../components/status/Notice.tsx'
import { Wordmark } from '../../components/Wordmark.tsx'
import { restoreSession } from './session.ts'
import { useSessionStore } from './store.ts'

/** index.html contains the same markup, so nothing moves when React takes over. */
export const SplashScreen = () => (
  <main className="splash" aria-busy="true">
    <h1 className="sr-only">Jarvis</h1>
    <Wordmark large />
    <p className="dim" role="status">
      Loading…
    </p>
  </main>
)

export function ServerUnreachable() {
  const error = useSessionStore((session) => session.error)
  return (
    <main className="splash">
      <h1 className="sr-only">Jarvis</h1>
      <Wordmark large />
      <Notice
        title={error === null ? 'Cannot reach the server' : 'The server refused the request'}
        tone="bad"
      >
        <p>{error ?? 'Jarvis may be restarting. This page retries every few seconds.'}</p>
        <button type="button" className="btn" onClick={() => void restoreSession()}>
          Retry
        </button>
      </Notice>
    </main>
  )
}
