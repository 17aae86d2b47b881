import type { PasskeyResponse, SignInResponse } from '../../contract/rest.gen.ts'
import { anonymousApi } from '../api/apiClient.ts'
import { ApiError } from '../api/http.ts'

let access: { token: string; expiresAt: number; owner: string; sso: boolean } | null = null
let refreshing: Promise<SignInResponse | null> | null = null

let sessionEndReason: string | null = null

/** The server’s reason for ending the last session, or null. */
export const getSessionEndReason = (): string | null => sessionEndReason

let refreshListener: (session: SignInResponse) => void = () => {}

/** All tabs share the refresh cookie, so a refresh can return a different user. `listener` receives each result. */
export function onTokenRefreshed(listener: (session: SignInResponse) => void): void {
  refreshListener = listener
}

export function storeAccessToken(session: SignInResponse): SignInResponse {
  const { accessToken: token, expiresIn, user, wall } = session
  const sso = session.sso === true
  sessionEndReason = null
  access = { token, expiresAt: Date.now() + expiresIn * 1_000, owner: `${user} ${wall}`, sso }
  return session
}

export type SecondFactor = { readonly code: string } | { readonly passkey: PasskeyResponse }

export const login = async (user: string, password: string, factor?: SecondFactor): Promise<SignInResponse> =>
  storeAccessToken(await anonymousApi.post('/api/auth/login', { body: { user, password, ...factor } }))

export async function logout(): Promise<void> {
  await anonymousApi.post('/api/auth/logout', { headers: getAuthHeaders() })
  access = null
}

// The Web Locks API exists only in a secure context.
function withRefreshLock<T>(work: () => Promise<T>): Promise<T> {
  const locks: LockManager | null | undefined = navigator.locks
  return locks ? locks.request('jarvis-refresh', work) : work()
}

/** Returns null if there is no session. Tabs refresh one at a time, because each refresh replaces the cookie. */
export function refreshAccessToken(): Promise<SignInResponse | null> {
  refreshing ??= (async () => {
    try {
      const session = await withRefreshLock(async () => {
        const response = await anonymousApi.post('/api/auth/refresh')
        if (response) {
          return storeAccessToken(response)
        }
        access = null
        return null
      })
      if (session) {
        refreshListener(session)
      }
      return session
    } catch (error) {
      if (!(error instanceof ApiError) || error.status !== 401) {
        throw error
      }
      sessionEndReason = error.message
      access = null
      return null
    } finally {
      refreshing = null
    }
  })()
  return refreshing
}

export const getSecondsUntilExpiry = (): number => (access ? (access.expiresAt - Date.now()) / 1_000 : 0)

/** Identifies the user of the access token. Null without a session. */
export const getTokenOwner = (): string | null => access?.owner ?? null

/** Whether the user signed in through single sign-on, and confirms actions at the provider. */
export const isSsoSession = (): boolean => access?.sso ?? false

export const getAuthHeaders = (): Record<string, string> =>
  access ? { authorization: `Bearer ${access.token}` } : {}
