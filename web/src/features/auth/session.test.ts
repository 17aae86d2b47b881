import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { SignInResponse } from '../../contract/rest.gen.ts'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { ApiError } from '../../lib/api/http.ts'
import { initSession, restoreSession, signInWallDisplay } from './session.ts'
import { useSessionStore } from './store.ts'
import { useWallStore } from './wallStore.ts'

const api = vi.hoisted(() => ({ refresh: vi.fn(), signInWithWallToken: vi.fn() }))
const loadSubscriptions = vi.fn()
const hooks = { resetStores: () => {}, loadSubscriptions }

vi.mock('../../lib/auth/tokens.ts', async (original) => ({
  ...(await original<typeof import('../../lib/auth/tokens.ts')>()),
  refreshAccessToken: api.refresh,
  getSecondsUntilExpiry: () => 900,
}))
vi.mock('./signInApi.ts', () => ({ signInWithWallToken: api.signInWithWallToken }))

const signedIn: SignInResponse = {
  accessToken: 'a',
  expiresIn: 900,
  role: 'viewer',
  user: 'hall',
  emergency: false,
  wall: true,
  scope: null,
  sso: false,
  enrollmentRequired: false,
  storageError: null,
}
const networkError = new ApiError(0, { detail: 'The server cannot be reached' })

beforeEach(() => {
  vi.useFakeTimers()
  api.refresh.mockReset().mockResolvedValue(null)
  api.signInWithWallToken.mockReset()
  loadSubscriptions.mockReset().mockResolvedValue({ startSubscriptions: () => {} })
  useWallStore.setState({ token: 'link-token', error: null })
})

afterEach(() => {
  vi.useRealTimers()
})

it('signs a wall display in with its link', async () => {
  api.signInWithWallToken.mockResolvedValue(signedIn)
  await initSession(hooks)
  expect(api.signInWithWallToken).toHaveBeenCalledExactlyOnceWith('link-token')
  expect(useSessionStore.getState()).toMatchObject({ status: 'signedIn', wall: true, role: 'viewer' })
})

it('keeps the session of a user who opens a wall link, until they choose to replace it', async () => {
  api.refresh.mockResolvedValue({ ...signedIn, user: 'ada', role: 'admin', wall: false })
  api.signInWithWallToken.mockResolvedValue(signedIn)
  await initSession(hooks)
  expect(api.signInWithWallToken).not.toHaveBeenCalled()
  expect(useSessionStore.getState()).toMatchObject({ status: 'signedIn', user: 'ada', wall: false })
  await signInWallDisplay('link-token', true)
  expect(useSessionStore.getState()).toMatchObject({ status: 'signedIn', wall: true })
})

it('retries a wall display’s sign-in while the server is unreachable', async () => {
  api.signInWithWallToken
    .mockRejectedValueOnce(networkError)
    .mockRejectedValueOnce(networkError)
    .mockResolvedValue(signedIn)
  const done = initSession(hooks)
  await vi.advanceTimersByTimeAsync(1)
  expect(useSessionStore.getState().status).toBe('unreachable')
  await vi.advanceTimersByTimeAsync(11_000)
  await done
  expect(useSessionStore.getState().status).toBe('signedIn')
})

it('reports a revoked link and does not retry it', async () => {
  api.signInWithWallToken.mockRejectedValue(
    new ApiError(401, { code: 'WALL_TOKEN', detail: 'This link is no longer valid.' }),
  )
  await initSession(hooks)
  expect(api.signInWithWallToken).toHaveBeenCalledTimes(1)
  expect(useWallStore.getState().error).toBe('This link is no longer valid.')
  expect(useSessionStore.getState().status).toBe('signedOut')
})

it('restores the session once the server is reachable', async () => {
  api.refresh.mockRejectedValueOnce(networkError).mockResolvedValue({ ...signedIn, wall: false })
  const done = restoreSession()
  await vi.advanceTimersByTimeAsync(1)
  expect(useSessionStore.getState().status).toBe('unreachable')
  await vi.advanceTimersByTimeAsync(6_000)
  await done
  expect(useSessionStore.getState()).toMatchObject({ status: 'signedIn', wall: false })
})

it('shows the server’s message for any other error', async () => {
  const message = 'The origin http://other is not allowed.'
  api.refresh.mockRejectedValueOnce(new ApiError(403, { code: 'ORIGIN_REFUSED', detail: message }))
  const done = restoreSession()
  await vi.advanceTimersByTimeAsync(1)
  expect(useSessionStore.getState()).toMatchObject({ status: 'unreachable', error: message })
  await vi.advanceTimersByTimeAsync(6_000)
  await done
  expect(useSessionStore.getState()).toMatchObject({ status: 'signedOut', error: null })
})

it('signs an open wall display in when a link is pasted', async () => {
  useWallStore.setState({ token: null })
  await initSession(hooks)
  expect(useSessionStore.getState().status).toBe('signedOut')
  api.signInWithWallToken.mockResolvedValue(signedIn)
  useWallStore.setState({ token: 'pasted' })
  await vi.advanceTimersByTimeAsync(1)
  expect(api.signInWithWallToken).toHaveBeenCalledExactlyOnceWith('pasted')
  expect(useSessionStore.getState()).toMatchObject({ status: 'signedIn', wall: true })
})

it('reports a lost connection and retries while the hub clients fail to load', async () => {
  const startSubscriptions = vi.fn()
  loadSubscriptions.mockImplementationOnce(() => {
    throw new TypeError('Failed to fetch dynamically imported module')
  })
  loadSubscriptions.mockResolvedValue({ startSubscriptions })
  api.refresh.mockResolvedValue({ ...signedIn, wall: false })
  useWallStore.setState({ token: null })
  await initSession(hooks)
  await vi.waitFor(() => expect(useConnectionStore.getState().status).toBe('reconnecting'))
  expect(startSubscriptions).not.toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(6_000)
  expect(startSubscriptions).toHaveBeenCalledOnce()
})
