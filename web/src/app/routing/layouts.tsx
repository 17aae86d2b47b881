import { Outlet } from '@tanstack/react-router'
import { lazy, type ReactNode, Suspense, useDeferredValue } from 'react'
import { LoginPage } from '../../features/auth/LoginPage.tsx'
import { ServerUnreachable, SplashScreen } from '../../features/auth/SplashScreen.tsx'
import { useSessionStore } from '../../features/auth/store.ts'
import { useIdentityConfirmationStore } from '../../lib/auth/identityConfirmation.ts'
import { FirstRunGuard, SignedInGuard } from '../boot/StartupGuards.tsx'
import { Shell } from '../shell/Shell.tsx'
import { PageRoute } from './PageRoute.tsx'
import { wallPage } from './pages.ts'

const EnrollmentPage = lazy(() => import('../../features/auth/second-factors/EnrollmentPage.tsx'))
const ConfirmIdentityDialog = lazy(() => import('../../features/auth/ConfirmIdentityDialog.tsx'))

export function RootLayout() {
  const status = useSessionStore((session) => session.status)
  const isWallDisplay = useSessionStore((session) => session.wall)
  // Deferred, so that React renders the first page in slices instead of one long task.
  const hasStarted = useDeferredValue(status !== 'starting', false)
  if (status === 'starting' || !hasStarted) {
    return <SplashScreen />
  }
  if (status === 'unreachable') {
    return <ServerUnreachable />
  }
  if (status === 'enrolling') {
    return (
      <Suspense fallback={<SplashScreen />}>
        <EnrollmentPage />
      </Suspense>
    )
  }
  // A wall display's session can show only the wall, whatever the URL is.
  return isWallDisplay ? <PageRoute page={wallPage} /> : <Outlet />
}

function RequireSession({ children }: { readonly children: ReactNode }) {
  const signedIn = useSessionStore((session) => session.status === 'signedIn')
  const isConfirming = useIdentityConfirmationStore(({ waiting }) => waiting.length > 0)
  if (signedIn) {
    return (
      <>
        {children}
        <Suspense>{isConfirming && <ConfirmIdentityDialog />}</Suspense>
      </>
    )
  }
  return (
    <FirstRunGuard>
      <LoginPage />
    </FirstRunGuard>
  )
}

/** A key that discards all component state when the user or the role changes. */
const useIdentityKey = () => useSessionStore(({ user, role }) => `${user} ${role}`)

export function ShellLayout() {
  return (
    <RequireSession key={useIdentityKey()}>
      <SignedInGuard>
        <Shell>
          <Outlet />
        </Shell>
      </SignedInGuard>
    </RequireSession>
  )
}

export function BareLayout() {
  return (
    <RequireSession key={useIdentityKey()}>
      <Outlet />
    </RequireSession>
  )
}
