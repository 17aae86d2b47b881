import type { SignInResponse } from '../contract/rest.gen.ts'
import { ApiError, sendRequest } from './http.ts'

const NOTHING = 204

let access: { token: string; expiresAt: number; holder: string } | null = null
let refreshing: Promise<SignInResponse | null> | null = null

let ended: string | null = null

/** Why the last session was refused, in the server's words; null when none was. */
export const getSessionEndReason = (): string | null => ended

let renewed: (signedIn: SignInResponse) => void = () => {}

/** The cookie is all tabs': whose it is now is told to `listener` at each renewal. */
export function onTokenRefreshed(listener: (signedIn: SignInResponse) => void): void {
  renewed = listener
}

export async function storeAccessToken(answer: Response): Promise<SignInResponse> {
  const signedIn = (await answer.json()) as SignInResponse
  const { accessToken: token, expiresIn, user, wall } = signedIn
  ended = null
  access = { token, expiresAt: Date.now() + expiresIn * 1_000, holder: `${user} ${wall}` }
  return signedIn
}

export const login = async (user: string, password: string): Promise<SignInResponse> =>
  storeAccessToken(
    await sendRequest('/api/auth/login', {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ user, password }),
    }),
  )

export async function logout(): Promise<void> {
  await sendRequest('/api/auth/logout', { method: 'POST', headers: getAuthHeaders() })
  access = null
}

// Browsers keep locks from pages that came over plain HTTP from another machine.
function inTurn<T>(work: () => Promise<T>): Promise<T> {
  const locks: LockManager | null | undefined = navigator.locks
  return locks ? locks.request('jarvis-refresh', work) : work()
}

/** Null when there is no session; tabs take turns because the cookie is replaced at each use. */
export function refreshAccessToken(): Promise<SignInResponse | null> {
  refreshing ??= (async () => {
    try {
      const signedIn = await inTurn(async () => {
        const answer = await sendRequest('/api/auth/refresh', { method: 'POST' })
        if (answer.status !== NOTHING) {
          return storeAccessToken(answer)
        }
        access = null
        return null
      })
      if (signedIn) {
        renewed(signedIn)
      }
      return signedIn
    } catch (problem) {
      if (!(problem instanceof ApiError) || problem.status !== 401) {
        throw problem
      }
      ended = problem.message
      access = null
      return null
    } finally {
      refreshing = null
    }
  })()
  return refreshing
}

export const getSecondsUntilExpiry = (): number => (access ? (access.expiresAt - Date.now()) / 1_000 : 0)

/** Who asks; null without a session. */
export const getTokenOwner = (): string | null => access?.holder ?? null

export const getAuthHeaders = (): Record<string, string> =>
  access ? { authorization: `Bearer ${access.token}` } : {}
