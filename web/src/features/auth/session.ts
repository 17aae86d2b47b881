import type { OidcCallbackRequest, SignInResponse } from '../../contract/rest.gen.ts'
import { anonymousApi } from '../../lib/api/apiClient.ts'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { ApiError } from '../../lib/api/http.ts'
import { sleep } from '../../lib/async/sleep.ts'
import { PROVIDER_TIMEOUT_MS } from '../../lib/auth/sso.ts'
import {
  getSecondsUntilExpiry,
  getSessionEndReason,
  login,
  logout,
  onTokenRefreshed,
  refreshAccessToken,
  type SecondFactor,
  storeAccessToken,
} from '../../lib/auth/tokens.ts'
import { navigate } from '../../lib/routing/navigation.ts'
import { startClock } from '../../lib/startClock.ts'
import { createAdmin, signInWithWallToken } from './signInApi.ts'
import { useSessionStore } from './store.ts'
import { broadcastToTabs, subscribeToTabs } from './tabSync.ts'
import { clearOtherUsersDrafts } from './useDraft.ts'
import { useWallStore } from './wallStore.ts'

const REFRESH_MARGIN_SECONDS = 60
const RETRY_DELAY_MS = 5_000
const RATE_LIMIT_DELAY_MS = 60_000

/** The parts of a session's lifecycle that involve other features. */
export interface SessionHooks {
  /** Clears the previous user's data. */
  readonly resetStores: () => void
  readonly loadSubscriptions: () => Promise<{
    startSubscriptions(signal: AbortSignal, ensureSession: (unauthorized: boolean) => Promise<boolean>): void
  }>
}

let hooks: SessionHooks | null = null
let activeSession: AbortController | null = null
let activeAttempt: AbortController | null = null
let unsubscribeFromWallToken = () => {}

/** Whether the response is for a different user, role or scope than the current session. */
function isDifferentUser({ user, role, wall = false, scope = null }: SignInResponse): boolean {
  const current = useSessionStore.getState()
  const hasSameScope = JSON.stringify(current.scope) === JSON.stringify(scope)
  return current.user !== user || current.role !== role || current.wall !== wall || !hasSameScope
}

function startSession(response: SignInResponse): void {
  const { user, role, emergency, wall = false, scope = null } = response
  activeSession?.abort()
  activeSession = new AbortController()
  const { signal } = activeSession
  if (isDifferentUser(response)) {
    hooks?.resetStores()
  }
  clearOtherUsersDrafts(user)
  useConnectionStore.setState({ error: null })
  useSessionStore.setState({
    status: response.enrollmentRequired ? 'enrolling' : 'signedIn',
    user,
    role,
    scope,
    emergency,
    storageError: response.storageError ?? null,
    wall,
    expired: false,
    signOutReason: null,
    error: null,
  })
  void refreshTokenPeriodically(signal)
  if (!response.enrollmentRequired) {
    void connectHubs(signal)
  }
}

/** Loads the hub clients in parallel with the UI, so that neither waits for the other. */
async function connectHubs(signal: AbortSignal): Promise<void> {
  for (let attempt = 1; !signal.aborted; attempt++) {
    try {
      const subscriptions = await hooks?.loadSubscriptions()
      if (!signal.aborted) {
        subscriptions?.startSubscriptions(signal, ensureSession)
      }
      return
    } catch {
      if (signal.aborted) {
        return
      }
      useConnectionStore.setState(({ lostAt }) => ({
        status: 'reconnecting',
        attempt,
        lostAt: lostAt ?? Date.now(),
      }))
      await sleep(RETRY_DELAY_MS, signal)
    }
  }
}

function endSession(expired: boolean): void {
  activeSession?.abort()
  activeSession = null
  hooks?.resetStores()
  useConnectionStore.setState({ error: null })
  // A wall display cannot sign in. Its own page explains what to do.
  if (useSessionStore.getState().wall) {
    navigate('/wall', true)
  }
  useSessionStore.setState({
    status: 'signedOut',
    user: null,
    role: null,
    scope: null,
    wall: false,
    expired,
    signOutReason: expired ? getSessionEndReason() : null,
    error: null,
  })
}

async function completeSignIn(response: SignInResponse | Promise<SignInResponse>): Promise<void> {
  startSession(await response)
  broadcastToTabs('signed in')
}

/** Another tab may have signed in as a different user. This tab then restarts as that user. */
function handleTokenRefresh(response: SignInResponse): void {
  if (activeSession && (isDifferentUser(response) || response.enrollmentRequired)) {
    startSession(response)
  }
}

/** Returns true if there is a valid session to connect with. A rejected refresh ends the session. */
async function ensureSession(unauthorized: boolean): Promise<boolean> {
  if (!unauthorized && getSecondsUntilExpiry() > REFRESH_MARGIN_SECONDS / 2) {
    return true
  }
  if (await refreshAccessToken()) {
    return true
  }
  if (activeSession) {
    endSession(true)
  }
  return false
}

async function refreshTokenPeriodically(signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    await sleep(Math.max(getSecondsUntilExpiry() - REFRESH_MARGIN_SECONDS, 5) * 1_000, signal)
    if (signal.aborted) {
      return
    }
    try {
      if (await refreshAccessToken()) {
        continue
      }
      if (!signal.aborted) {
        endSession(true)
      }
    } catch {
      // The server is unreachable. The connection banner shows that, and the next iteration retries.
    }
  }
}

const UNREACHABLE_STATUSES = [0, 502, 504]

/** Keeps the server’s message unless the error only means that the server is unreachable. */
function reportUnreachable(error: unknown): void {
  const message =
    error instanceof ApiError && !UNREACHABLE_STATUSES.includes(error.status) ? error.message : null
  useSessionStore.setState({ status: 'unreachable', error: message })
}

/** Cancels the previous attempt. */
function startAttempt(): AbortSignal {
  activeAttempt?.abort()
  activeAttempt = new AbortController()
  return activeAttempt.signal
}

/** Restores the session from the cookie, if there is one. Retries while the server is unreachable. */
export async function restoreSession(): Promise<void> {
  const signal = startAttempt()
  useSessionStore.setState({ status: 'starting', error: null })
  while (!signal.aborted) {
    try {
      const response = await refreshAccessToken()
      if (signal.aborted) {
        return
      }
      if (response) {
        startSession(response)
      } else {
        // There is an end reason only if a cookie was sent.
        endSession(getSessionEndReason() !== null)
      }
      return
    } catch (error) {
      if (signal.aborted) {
        return
      }
      reportUnreachable(error)
      await sleep(RETRY_DELAY_MS, signal)
    }
  }
}

/** A rejected link stays invalid. Rate limiting (429) is temporary. */
const isLinkRejected = (error: unknown): error is ApiError =>
  error instanceof ApiError && error.status >= 400 && error.status < 429

/** All tabs share one session, so a signed-in user keeps theirs unless `replacesUser` is set. */
async function openWallLink(token: string, replacesUser: boolean): Promise<SignInResponse> {
  const current = replacesUser ? null : await refreshAccessToken()
  return current && !current.wall ? current : signInWithWallToken(token)
}

/** Signs a wall display in with its link. The display is unattended, so this retries. */
export async function signInWallDisplay(token: string, replacesUser = false): Promise<void> {
  const signal = startAttempt()
  while (!signal.aborted) {
    try {
      const response = await openWallLink(token, replacesUser)
      if (!signal.aborted) {
        await completeSignIn(response)
      }
      return
    } catch (error) {
      if (signal.aborted) {
        return
      }
      if (isLinkRejected(error)) {
        useWallStore.setState({ error: error.message })
        return restoreSession()
      }
      reportUnreachable(error)
      const throttled = error instanceof ApiError && error.status === 429
      await sleep(throttled ? RATE_LIMIT_DELAY_MS : RETRY_DELAY_MS, signal)
    }
  }
}

/** Starts the session from a wall display’s link or from the cookie. */
export function initSession(sessionHooks: SessionHooks): Promise<void> {
  hooks = sessionHooks
  startClock()
  onTokenRefreshed(handleTokenRefresh)
  subscribeToTabs((message) => {
    const { status } = useSessionStore.getState()
    if (message === 'signed out') {
      return activeSession ? endSession(false) : undefined
    }
    if (status === 'signedOut' || status === 'enrolling') {
      void restoreSession()
    }
    // `handleTokenRefresh` handles a change of user. After a network error, the next refresh does.
    if (status === 'signedIn') {
      refreshAccessToken().catch(() => {})
    }
  })
  unsubscribeFromWallToken()
  unsubscribeFromWallToken = useWallStore.subscribe(({ token }, previous) => {
    if (token !== null && token !== previous.token) {
      void signInWallDisplay(token)
    }
  })
  const { token } = useWallStore.getState()
  return token === null ? restoreSession() : signInWallDisplay(token)
}

export const signIn = (user: string, password: string, factor?: SecondFactor): Promise<void> =>
  completeSignIn(login(user, password, factor))

/** Creates the first account of a new server and signs in. */
export const signUp = (token: string, user: string, password: string): Promise<void> =>
  completeSignIn(createAdmin(token, user, password))

/** Signs in with the response of the single sign-on provider. */
export const signInWithSso = (response: OidcCallbackRequest): Promise<void> =>
  completeSignIn(
    anonymousApi
      .post('/api/auth/oidc/callback', { body: response, timeoutMs: PROVIDER_TIMEOUT_MS })
      .then(storeAccessToken),
  )

export async function signOut(): Promise<void> {
  useConnectionStore.setState({ error: null })
  try {
    await logout()
  } catch (error) {
    // The cookie is still valid, so the UI must not claim that the user is signed out.
    const message =
      error instanceof ApiError && !UNREACHABLE_STATUSES.includes(error.status)
        ? `${error.message.replace(/\.?$/, '.')} You are still signed in.`
        : 'Cannot sign out: the server is unreachable. You are still signed in.'
    useConnectionStore.setState({ error: message })
    return
  }
  broadcastToTabs('signed out')
  endSession(false)
}
