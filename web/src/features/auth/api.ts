import type {
  AccessScope,
  NewWallToken,
  Role,
  SessionView,
  UserView,
  WallTokenView,
} from '../../contract/rest.gen.ts'
import { request, requestVoid } from '../../lib/request.ts'
import { buildPath } from '../../lib/urlPath.ts'

export const getSessions = (all: boolean): Promise<readonly SessionView[]> =>
  request('/api/auth/sessions', { query: { all: all ? true : null } })

export const revokeSession = (id: string): Promise<void> =>
  requestVoid(buildPath('api', 'auth', 'sessions', id), { method: 'DELETE' })

export const revokeOtherSessions = (): Promise<void> =>
  requestVoid('/api/auth/sessions', { method: 'DELETE' })

export const changePassword = (current: string, next: string): Promise<void> =>
  requestVoid('/api/auth/password', { method: 'POST', body: { current, next } })

/** Re-authenticates before an action that requires a recent password check. */
export const confirmPassword = (password: string): Promise<void> =>
  requestVoid('/api/auth/confirm', { method: 'POST', body: { password } })

export const getUsers = (): Promise<readonly UserView[]> => request('/api/users')

export const createUser = (
  name: string,
  role: Role,
  password: string,
  scope: AccessScope | null,
): Promise<UserView> =>
  request('/api/users', { method: 'POST', body: { name, role, password, ...(scope && { scope }) } })

export const updateUser = (
  name: string,
  change: { role?: Role; password?: string; scope?: AccessScope | null },
): Promise<UserView> => request(buildPath('api', 'users', name), { method: 'PATCH', body: change })

export const deleteUser = (name: string): Promise<void> =>
  requestVoid(buildPath('api', 'users', name), { method: 'DELETE' })

export const getWallTokens = (): Promise<readonly WallTokenView[]> => request('/api/wall')

export const createWallToken = (name: string, days: number | null): Promise<NewWallToken> =>
  request('/api/wall', { method: 'POST', body: days === null ? { name } : { name, days } })

export const deleteWallToken = (id: string): Promise<void> =>
  requestVoid(buildPath('api', 'wall', id), { method: 'DELETE' })
