import { type ReactNode, useEffect, useState } from 'react'
import { isAtRootPath, redirectToSetupIfOffered, redirectToSetupIfNoAdmin } from '../setup/redirects.ts'
import { useSessionStore } from './store.ts'
import { BootScreen } from './BootScreen.tsx'

/** What stands between a session and the screen: the checks, and for an administrator the offered set-up. */
export function SignedInGuard({ children }: { readonly children: ReactNode }) {
  const admin = useSessionStore((session) => session.role === 'admin')
  const [asked, setAsked] = useState(() => !admin || !isAtRootPath())
  useEffect(() => {
    if (asked) {
      return
    }
    void redirectToSetupIfOffered().then(() => setAsked(true))
  }, [asked])
  return <BootScreen>{asked && children}</BootScreen>
}

/** The sign-in, unless nobody could sign in because there is no account yet. */
export function FirstRunGuard({ children }: { readonly children: ReactNode }) {
  useEffect(() => void redirectToSetupIfNoAdmin(), [])
  return children
}
