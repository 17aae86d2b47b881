import { Link } from '@tanstack/react-router'
import { Switch } from '../../components/forms/Switch.tsx'
import { Popover } from '../../components/overlays/Popover.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { openBreakGlassDialog } from '../../features/actions/store.ts'
import { AppearanceControls } from '../../features/appearance/AppearanceControls.tsx'
import { signOut } from '../../features/auth/session.ts'
import { useHasRole, useSessionStore } from '../../features/auth/store.ts'
import { useGateStore } from '../../features/safety/store.ts'
import {
  canNotify,
  setBrowserNotificationsEnabled,
  useBrowserNotificationStore,
} from '../../lib/browser/browserNotifications.ts'
import { capitalize } from '../../lib/format.ts'
import { setOverlay } from '../overlayStore.ts'

export function UserMenu() {
  const user = useSessionStore((session) => session.user) ?? ''
  const role = useSessionStore((session) => session.role) ?? ''
  const isOperator = useHasRole('operator')
  const isAdmin = useHasRole('admin')
  return (
    <Popover
      label={`User menu: ${user}`}
      className="avatar"
      trigger={<span aria-hidden="true">{user.charAt(0).toUpperCase()}</span>}
    >
      <div className="stack">
        <p className="inline">
          <strong className="grow truncate">{user}</strong> <Badge>Role: {capitalize(role)}</Badge>
        </p>
        <div>
          <Link className="menu-item" to="/settings/account">
            Account settings
          </Link>
          {isOperator && (
            <button type="button" className="menu-item" data-close onClick={() => setOverlay('terminals')}>
              Terminals
            </button>
          )}
          <button type="button" className="menu-item" data-close onClick={() => setOverlay('shortcuts')}>
            Keyboard shortcuts
          </button>
          {isAdmin && <BreakGlassItem />}
        </div>
        <AppearanceControls />
        <NotificationSwitch />
        <button type="button" className="btn" data-close onClick={() => void signOut()}>
          Sign out
        </button>
      </div>
    </Popover>
  )
}

function BreakGlassItem() {
  const active = useGateStore(({ breakGlassSessions }) =>
    breakGlassSessions.some(({ isOwnSession }) => isOwnSession),
  )
  if (active) {
    return null
  }
  return (
    <button type="button" className="menu-item" data-close onClick={() => openBreakGlassDialog()}>
      Start break-glass…
    </button>
  )
}

function NotificationSwitch() {
  const { wanted, denied } = useBrowserNotificationStore()
  if (!canNotify()) {
    return null
  }
  return (
    <Switch
      label="Browser notifications"
      description={denied ? 'Blocked by the browser' : 'For errors, while this tab is hidden'}
      checked={wanted}
      onChange={(enabled) => void setBrowserNotificationsEnabled(enabled)}
    />
  )
}
