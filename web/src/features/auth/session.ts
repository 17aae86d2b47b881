import { login, logout, onTokenRefreshed, refreshAccessToken, getSecondsUntilExpiry, getSessionEndReason } from '../../lib/tokens.ts'
import { ApiError } from '../../lib/http.ts'
import { createAdmin } from '../setup/api.ts'
import { signInWithWallToken } from '../wall/api.ts'
import type { SignInResponse } from '../../contract/rest.gen.ts'
import { sleep } from '../../lib/sleep.ts'
import { clearOtherUsersDrafts } from './useDraft.ts'
import { useConnectionStore } from '../../lib/connectionStore.ts'
import { navigate } from '../../lib/navigation.ts'
import { useSessionStore } from './store.ts'
import { useWallStore } from '../wall/store.ts'
import { startClock } from '../../lib/startClock.ts'
import { resetStores } from '../../app/resetStores.ts'
import { subscribeToTabs, broadcastToTabs } from './tabSync.ts'

const REFRESH_AHEAD = 60
const TRY_AGAIN = 5_000
const THROTTLED = 60_000

let open: AbortController | null = null
let trying: AbortController | null = null
let unlisten = () => {}

/** Whether the session on screen is of somebody else, or of another rank. */
function isOther({ user, role, wall = false }: SignInResponse): boolean {
  const now = useSessionStore.getState()
  return now.user !== user || now.role !== role || now.wall !== wall
}

function begin(signedIn: SignInResponse): void {
  const { user, role, emergency, wall = false } = signedIn
  open?.abort()
  open = new AbortController()
  const { signal } = open
  if (isOther(signedIn)) {
    resetStores()
  }
  clearOtherUsersDrafts(user)
  useConnectionStore.setState({ error: null })
  useSessionStore.setState({
    status: 'signedIn',
    user,
    role,
    emergency,
    wall,
    expired: false,
    signOutReason: null,
    error: null,
  })
  void renew(signal)
  void goLive(signal)
}

/** What speaks with the hubs is fetched beside the screen, so that neither waits for the other. */
async function goLive(signal: AbortSignal): Promise<void> {
  for (let attempt = 1; !signal.aborted; attempt++) {
    try {
      const { startSubscriptions: follow } = await import('../../app/subscriptions.ts')
      if (!signal.aborted) {
        follow(signal, ready)
      }
      return
    } catch {
      if (signal.aborted) {
        return
      }
      useConnectionStore.setState(({ lostAt }) => ({ status: 'reconnecting', attempt, lostAt: lostAt ?? Date.now() }))
      await sleep(TRY_AGAIN, signal)
    }
  }
}

function end(expired: boolean): void {
  open?.abort()
  open = null
  resetStores()
  useConnectionStore.setState({ error: null })
  // Nobody can sign in at a display: what it shows instead is at its own address.
  if (useSessionStore.getState().wall) {
    navigate('/wall', true)
  }
  useSessionStore.setState({
    status: 'signedOut',
    user: null,
    role: null,
    wall: false,
    expired,
    signOutReason: expired ? getSessionEndReason() : null,
    error: null,
  })
}

async function taken(signingIn: SignInResponse | Promise<SignInResponse>): Promise<void> {
  begin(await signingIn)
  broadcastToTabs('signed in')
}

/** The cookie may have become somebody else's in another tab: then this screen is theirs, from the start. */
function renewed(signedIn: SignInResponse): void {
  if (open && isOther(signedIn)) {
    begin(signedIn)
  }
}

/** True when there is a session to connect with; a refused refresh brings the sign-in. */
async function ready(refused: boolean): Promise<boolean> {
  if (!refused && getSecondsUntilExpiry() > REFRESH_AHEAD / 2) {
    return true
  }
  if (await refreshAccessToken()) {
    return true
  }
  if (open) {
    end(true)
  }
  return false
}

async function renew(signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    await sleep(Math.max(getSecondsUntilExpiry() - REFRESH_AHEAD, 5) * 1_000, signal)
    if (signal.aborted) {
      return
    }
    try {
      if (await refreshAccessToken()) {
        continue
      }
      if (!signal.aborted) {
        end(true)
      }
    } catch {
      // Unreachable: the hubs say so, and the next round tries again.
    }
  }
}

const AWAY = [0, 502, 504]

/** Not being reached needs no words; whatever else is in the way has the server's own. */
function unreachable(problem: unknown): void {
  const trouble = problem instanceof ApiError && !AWAY.includes(problem.status) ? problem.message : null
  useSessionStore.setState({ status: 'unreachable', error: trouble })
}

/** Only the latest try goes on. */
function tryAnew(): AbortSignal {
  trying?.abort()
  trying = new AbortController()
  return trying.signal
}

/** Takes up the session that the cookie holds, if any; tries for as long as the server cannot be reached. */
export async function restoreSession(): Promise<void> {
  const signal = tryAnew()
  useSessionStore.setState({ status: 'starting', error: null })
  while (!signal.aborted) {
    try {
      const signedIn = await refreshAccessToken()
      if (signal.aborted) {
        return
      }
      if (signedIn) {
        begin(signedIn)
      }
      // With a cookie there was one.
      else {
        end(getSessionEndReason() !== null)
      }
      return
    } catch (problem) {
      if (signal.aborted) {
        return
      }
      unreachable(problem)
      await sleep(TRY_AGAIN, signal)
    }
  }
}

/** A link that is refused stays so; too many at once is another matter. */
const isTurnedAway = (problem: unknown): problem is ApiError =>
  problem instanceof ApiError && problem.status >= 400 && problem.status < 429

/** Lets a wall display in by its link; nobody stands before it to press a button, so it keeps trying. */
async function enter(token: string): Promise<void> {
  const signal = tryAnew()
  while (!signal.aborted) {
    try {
      const signedIn = await signInWithWallToken(token)
      if (!signal.aborted) {
        await taken(signedIn)
      }
      return
    } catch (problem) {
      if (signal.aborted) {
        return
      }
      if (isTurnedAway(problem)) {
        useWallStore.setState({ error: problem.message })
        return restoreSession()
      }
      unreachable(problem)
      const throttled = problem instanceof ApiError && problem.status === 429
      await sleep(throttled ? THROTTLED : TRY_AGAIN, signal)
    }
  }
}

/** What the page does first: by the link of a wall display, else by the session that is there. */
export function initSession(): Promise<void> {
  startClock()
  onTokenRefreshed(renewed)
  subscribeToTabs((word) => {
    const { status } = useSessionStore.getState()
    if (word === 'signed out') {
      return open ? end(false) : undefined
    }
    if (status === 'signedOut') {
      void restoreSession()
    }
    // Whose it is now is told to `renewed`; while the server is away the next round asks again.
    if (status === 'signedIn') {
      refreshAccessToken().catch(() => {})
    }
  })
  unlisten()
  unlisten = useWallStore.subscribe(({ token }, before) => {
    if (token !== null && token !== before.token) {
      void enter(token)
    }
  })
  const { token } = useWallStore.getState()
  return token === null ? restoreSession() : enter(token)
}

export const signIn = (user: string, password: string): Promise<void> => taken(login(user, password))

/** The first account of a new server, made and signed in at once. */
export const signUp = (token: string, user: string, password: string): Promise<void> =>
  taken(createAdmin(token, user, password))

export async function signOut(): Promise<void> {
  useConnectionStore.setState({ error: null })
  try {
    await logout()
  } catch (problem) {
    // The cookie still lives: saying that nobody is signed in would not be true.
    const words =
      problem instanceof ApiError && !AWAY.includes(problem.status)
        ? `${problem.message.replace(/\.?$/, '.')} You are still signed in.`
        : 'The server was not reached, so you are still signed in.'
    useConnectionStore.setState({ error: words })
    return
  }
  broadcastToTabs('signed out')
  end(false)
}
