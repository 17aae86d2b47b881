import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { ConfirmDialog } from '../../components/overlays/TitledDialog.tsx'
import { Notice } from '../../components/status/Notice.tsx'
import { signInWallDisplay, signOut } from '../auth/session.ts'
import { useSessionStore } from '../auth/store.ts'
import { useWallStore } from '../auth/wallStore.ts'

/** For a user who opened a wall link. The browser still has all their access, so it must not be left unattended. */
export function UnusedLinkNotice() {
  const user = useSessionStore((session) => session.user)
  const wall = useSessionStore((session) => session.wall)
  const token = useWallStore((link) => link.token)
  const error = useWallStore((link) => link.error)
  if (wall || token === null) {
    return null
  }
  return (
    <Notice title={`This browser is still signed in as ${user}`} tone="warn" banner>
      {error && <p role="alert">{error}</p>}
      <div className="inline">
        <button type="button" className="btn" onClick={() => void signInWallDisplay(token, true)}>
          Sign out and use as display
        </button>
        <Link className="btn" to="/" onClick={() => useWallStore.setState({ token: null, error: null })}>
          Open dashboard
        </Link>
      </div>
    </Notice>
  )
}

/** The only way from a wall display's session back to the sign-in page. */
export function SignOutDisplayButton() {
  const isWallSession = useSessionStore((session) => session.wall)
  const [isConfirming, setIsConfirming] = useState(false)
  const confirm = () => {
    setIsConfirming(false)
    useWallStore.setState({ token: null, error: null })
    void signOut()
  }
  if (!isWallSession) {
    return null
  }
  return (
    <>
      <button type="button" className="btn btn-bare btn-small" onClick={() => setIsConfirming(true)}>
        Sign out
      </button>
      {isConfirming && (
        <ConfirmDialog
          title="Sign out this display?"
          confirmLabel="Sign out display"
          onConfirm={confirm}
          onClose={() => setIsConfirming(false)}
        >
          <p>It needs its link to sign in again.</p>
        </ConfirmDialog>
      )}
    </>
  )
}
