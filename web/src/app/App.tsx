import { Suspense, useDeferredValue, useEffect } from 'react'
import { restoreSession } from '../features/auth/session.ts'
import { SignedInGuard, FirstRunGuard } from '../features/auth/StartupGuards.tsx'
import { useLocation } from '../lib/navigation.ts'
import { useSessionStore } from '../features/auth/store.ts'
import { ErrorBoundary } from '../components/ErrorBoundary.tsx'
import { Loading, Notice } from '../components/Notice.tsx'
import { Wordmark } from '../components/Wordmark.tsx'
import { LoginPage } from '../features/auth/LoginPage.tsx'
import { type PageMatch, findPage } from './pages.ts'
import { Shell } from './Shell.tsx'
import { preloadChunks, usePreloadDone } from './preload.ts'

export function App() {
  return (
    <ErrorBoundary name="The page">
      <div className="backdrop" />
      <Screen />
    </ErrorBoundary>
  )
}

function Screen() {
  const status = useSessionStore((session) => session.status)
  const wall = useSessionStore((session) => session.wall)
  // Another person, or the same one with another rank, begins with a new screen.
  const whose = useSessionStore(({ user, role }) => `${user} ${role}`)
  const path = useLocation((location) => location.path)
  const found = findPage(path)
  const shell = status === 'signedIn' && !wall && !found?.page.alone
  // The checks at the start take about as long as this does.
  useEffect(() => {
    if (shell) {
      void preloadChunks(path)
    }
  }, [shell, path])
  if (status === 'starting') {
    return <Gate words="Looking for your session…" />
  }
  if (status === 'unreachable') {
    return <Unreachable />
  }
  if (wall) {
    return <Wall />
  }
  if (found?.page.alone) {
    return <Alone found={found} />
  }
  if (shell) {
    return (
      <SignedInGuard key={whose}>
        <Whole />
      </SignedInGuard>
    )
  }
  return (
    <FirstRunGuard>
      <LoginPage />
    </FirstRunGuard>
  )
}

/** Deferred, so that the whole of the screen is not built in one go: the page answers meanwhile. */
const Whole = () => {
  const there = usePreloadDone((whole) => whole.there)
  return useDeferredValue(there, false) ? <Shell /> : <Gate words="Fetching the screen…" />
}

/** A display's session has no use for anything else, whatever the address says. */
const Wall = () => {
  const found = findPage('/wall')
  return found && <Alone found={found} />
}

const Alone = ({ found: { page, cluster, params } }: { found: PageMatch }) => (
  <ErrorBoundary key={page.path} name="This page">
    <Suspense fallback={<Loading subject="the page" />}>
      <page.view cluster={cluster} params={params} />
    </Suspense>
  </ErrorBoundary>
)

const Gate = ({ words }: { words: string }) => (
  <main className="gate" aria-busy="true">
    <h1 className="sr-only">Jarvis</h1>
    <Wordmark large />
    <p className="dim" role="status">
      {words}
    </p>
  </main>
)

function Unreachable() {
  const trouble = useSessionStore((session) => session.error)
  return (
    <main className="gate">
      <Wordmark large />
      <Notice
        title={trouble === null ? 'The server does not answer' : 'The server does not let you in'}
        tone="bad"
      >
        <p>{trouble ?? 'This page came from it a moment ago; it may be restarting.'}</p>
        <button type="button" className="btn" onClick={() => void restoreSession()}>
          Try again
        </button>
      </Notice>
    </main>
  )
}
