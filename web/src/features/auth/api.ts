import type {
  AccessScope,
  AccountRole,
  NewWallToken,
  SessionView,
  SignInPolicy,
  UserView,
  WallTokenView,
} from '../../contract/rest.gen.ts'
import { api, confirmingApi } from '../../lib/api/request.ts'
import type { Version, Versioned } from '../../lib/api/versions.ts'

export const getSessions = (all: boolean): Promise<readonly SessionView[]> =>
  api.get('/api/auth/sessions', { query: { all: all ? true : null } })

export const revokeSession = (id: string): Promise<void> =>
  api.delete('/api/auth/sessions/{id}', { path: { id } })

export const revokeOtherSessions = (): Promise<void> => api.delete('/api/auth/sessions')

export const changePassword = (current: string, next: string, keepAccess: boolean): Promise<void> =>
  api.post('/api/auth/password', { body: { current, next, keepAccess } })

/** Re-authenticates before an action that requires a recent password check. */
export const confirmPassword = (password: string): Promise<void> =>
  api.post('/api/auth/confirm', { body: { password } })

export const signInPolicyQuery = {
  queryKey: ['sign-in-policy'],
  queryFn: (): Promise<Versioned<SignInPolicy>> => api.getVersioned('/api/auth/sign-in-policy'),
}

export const setSignInPolicy = (body: SignInPolicy, version: Version): Promise<Versioned<SignInPolicy>> =>
  confirmingApi('change this setting').putVersioned('/api/auth/sign-in-policy', { body, version })

export const getUsers = (): Promise<readonly UserView[]> => api.get('/api/users')

export const createUser = (
  name: string,
  role: AccountRole,
  password: string,
  scope: AccessScope | null,
): Promise<UserView> =>
  confirmingApi('add a user').post('/api/users', { body: { name, role, password, ...(scope && { scope }) } })

export const updateUser = (
  name: string,
  change: { role?: AccountRole; password?: string; keepAccess?: boolean; scope?: AccessScope | null },
): Promise<UserView> =>
  confirmingApi('change this account').patch('/api/users/{name}', { path: { name }, body: change })

export const deleteUser = (name: string, takeWallLinks: boolean): Promise<void> =>
  confirmingApi('remove this account').delete('/api/users/{name}', {
    path: { name },
    query: { takeWallLinks },
  })

export const getWallTokens = (): Promise<readonly WallTokenView[]> => api.get('/api/wall')

export const createWallToken = (name: string, days: number | null): Promise<NewWallToken> =>
  confirmingApi('create a wall link').post('/api/wall', { body: days === null ? { name } : { name, days } })

export const deleteWallToken = (id: string): Promise<void> => api.delete('/api/wall/{id}', { path: { id } })
