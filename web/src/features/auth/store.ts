import { create } from 'zustand'
import type { Role } from '../../contract/rest.gen.ts'

export type { Role }

export interface Session {
  readonly status: 'starting' | 'signedOut' | 'signedIn' | 'unreachable'
  readonly user: string | null
  readonly role: Role | null
  /** The server has no memory and let its administrator in by the password file. */
  readonly emergency: boolean
  /** A display that may only look. */
  readonly wall: boolean
  /** True when a session that was in use ended by itself. */
  readonly expired: boolean
  /** Why it ended, in the server's words. */
  readonly signOutReason: string | null
  /** Why the server could not say who is signed in, in its words; null when it was not reached at all. */
  readonly error: string | null
}

export const useSessionStore = create<Session>(() => ({
  status: 'starting',
  user: null,
  role: null,
  emergency: false,
  wall: false,
  expired: false,
  signOutReason: null,
  error: null,
}))

const ranks: Readonly<Record<Role, number>> = { device: 0, viewer: 1, operator: 2, admin: 3 }

/** Whether somebody of this role may see what asks for `needed`; the server judges by itself. */
export const hasRole = (role: Role | null, needed: Role | undefined): boolean =>
  needed === undefined || (role !== null && ranks[role] >= ranks[needed])

export const useHasRole = (needed: Role | undefined): boolean =>
  useSessionStore((session) => hasRole(session.role, needed))
