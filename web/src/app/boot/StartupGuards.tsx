import { type ReactNode, useEffect, useState } from 'react'
import { useSessionStore } from '../../features/auth/store.ts'
import { isAtRootPath, redirectToSetupIfNoAdmin, redirectToSetupIfOffered } from '../pages/setup/redirects.ts'
import { BootScreen } from './BootScreen.tsx'

/** Runs the startup checks, and redirects an administrator to the setup wizard while it is unfinished. */
export function SignedInGuard({ children }: { readonly children: ReactNode }) {
  const isAdmin = useSessionStore((session) => session.role === 'admin')
  const [setupChecked, setSetupChecked] = useState(() => !isAdmin || !isAtRootPath())
  useEffect(() => {
    if (setupChecked) {
      return
    }
    void redirectToSetupIfOffered().then(() => setSetupChecked(true))
  }, [setupChecked])
  return <BootScreen>{setupChecked && children}</BootScreen>
}

/** Redirects from the sign-in page to the setup wizard while the server has no account. */
export function FirstRunGuard({ children }: { readonly children: ReactNode }) {
  useEffect(() => void redirectToSetupIfNoAdmin(), [])
  return children
}
