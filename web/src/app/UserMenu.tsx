import { signOut } from '../features/auth/session.ts'
import { AppearanceControls } from '../features/appearance/AppearanceControls.tsx'
import { setActionDialog } from '../features/actions/store.ts'
import { useGateStore } from '../features/approvals/store.ts'
import { canNotify, setBrowserNotificationsEnabled, useBrowserNotificationStore } from '../lib/browserNotifications.ts'
import { useHasRole, useSessionStore } from '../features/auth/store.ts'
import { Popover } from '../components/Popover.tsx'
import { Switch } from '../components/Switch.tsx'

export function UserMenu() {
  const user = useSessionStore((session) => session.user)
  const role = useSessionStore((session) => session.role)
  const admin = useHasRole('admin')
  return (
    <Popover
      label={`Signed in as ${user ?? 'somebody'}; menu`}
      className="avatar"
      face={<span aria-hidden="true">{(user ?? '?').charAt(0).toUpperCase()}</span>}
    >
      <div className="menu">
        <p>
          <strong>{user}</strong> <span className="tag">{role}</span>
        </p>
        <a className="menu-item" data-away href="/settings">
          Settings
        </a>
        <a className="menu-item" data-away href="/tools">
          Tools
        </a>
        {admin && (
          <a className="menu-item" data-away href="/audit">
            Audit
          </a>
        )}
        {admin && <Glass />}
        <AppearanceControls />
        <Notifications />
        <button type="button" className="btn" onClick={() => void signOut()}>
          Sign out
        </button>
      </div>
    </Popover>
  )
}

function Glass() {
  const broken = useGateStore(({ breakGlassSessions: glasses }) => glasses.some(({ yours }) => yours))
  return (
    !broken && (
      <button type="button" className="menu-item" data-away onClick={() => setActionDialog({ kind: 'glass' })}>
        Break the glass…
      </button>
    )
  )
}

function Notifications() {
  const { wanted, denied } = useBrowserNotificationStore()
  if (!canNotify()) {
    return null
  }
  return (
    <Switch
      label="Browser notifications"
      description={denied ? 'The browser does not allow them.' : 'For errors, while this page is hidden.'}
      checked={wanted}
      onChange={(on) => void setBrowserNotificationsEnabled(on)}
    />
  )
}
