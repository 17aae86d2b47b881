import type { AccessScope, AccountRole } from '../../contract/rest.gen.ts'
import { createStore } from '../../lib/createStore.ts'

export type { AccountRole }

export interface Session {
  /** `enrolling`: the session can do nothing but add the second factor that its role requires. */
  readonly status: 'starting' | 'signedOut' | 'enrolling' | 'signedIn' | 'unreachable'
  readonly user: string | null
  readonly role: AccountRole | null
  /** Null for unrestricted access. */
  readonly scope: AccessScope | null
  /** The database is unavailable, and the administrator signed in with the password file. */
  readonly emergency: boolean
  /** Why the server could not store the session, such as a full disk. */
  readonly storageError: string | null
  /** The session belongs to a read-only wall display. */
  readonly wall: boolean
  /** The session ended without the user signing out. */
  readonly expired: boolean
  /** The server’s reason for ending the session. */
  readonly signOutReason: string | null
  /** The server’s error while restoring the session. Null if the server was unreachable. */
  readonly error: string | null
}

export const useSessionStore = createStore<Session>('session', () => ({
  status: 'starting',
  user: null,
  role: null,
  scope: null,
  emergency: false,
  storageError: null,
  wall: false,
  expired: false,
  signOutReason: null,
  error: null,
}))

const ROLE_RANKS: Readonly<Record<AccountRole, number>> = { device: 0, viewer: 1, operator: 2, admin: 3 }

/** Only decides what the UI shows. The server enforces roles itself. */
export const hasRole = (role: AccountRole | null, required: AccountRole | undefined): boolean =>
  required === undefined || (role !== null && ROLE_RANKS[role] >= ROLE_RANKS[required])

export const useHasRole = (required: AccountRole | undefined): boolean =>
  useSessionStore((session) => hasRole(session.role, required))

export const isScopedUser = (): boolean => useSessionStore.getState().scope !== null

export const useIsScopedUser = (): boolean => useSessionStore((session) => session.scope !== null)

const hasWholeClusters = (scope: AccessScope | null): boolean =>
  !scope || scope.nodes.length + scope.pools.length + scope.tags.length === 0

/** Whether the user can manage nodes and create guests: they have no scope, or one of whole clusters. */
export const useHasWholeClusters = (): boolean => useSessionStore(({ scope }) => hasWholeClusters(scope))

interface PageAccess {
  readonly role?: AccountRole | undefined
  readonly scope?: 'none' | 'wholeClusters' | undefined
}

/** Whether a user's role and scope allow a page or tab. */
export function canOpen(
  { role, scope }: { readonly role: AccountRole | null; readonly scope: AccessScope | null },
  page: PageAccess,
): boolean {
  const isInScope = !scope || !page.scope || (page.scope === 'wholeClusters' && hasWholeClusters(scope))
  return isInScope && hasRole(role, page.role)
}
