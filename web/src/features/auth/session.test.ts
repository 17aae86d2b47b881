import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { ApiError } from '../../lib/http.ts'
import type { SignInResponse } from '../../contract/rest.gen.ts'
import { useConnectionStore } from '../../lib/connectionStore.ts'
import { useSessionStore } from './store.ts'
import { useWallStore } from '../wall/store.ts'
import { restoreSession, initSession } from './session.ts'

const api = vi.hoisted(() => ({ refresh: vi.fn(), enterWall: vi.fn() }))
const hub = vi.hoisted(() => ({ follow: vi.fn() }))

vi.mock('../../lib/tokens.ts', async (original) => ({
  ...(await original<typeof import('../../lib/tokens.ts')>()),
  refresh: api.refresh,
  secondsLeft: () => 900,
}))
vi.mock('../wall/api.ts', () => ({ enterWall: api.enterWall }))
vi.mock('../../app/subscriptions.ts', () => ({
  get follow() {
    return hub.follow()
  },
}))

const signedIn: SignInResponse = {
  accessToken: 'a',
  expiresIn: 900,
  role: 'viewer',
  user: 'hall',
  emergency: false,
  wall: true,
}
const away = new ApiError(0, { detail: 'The server cannot be reached' })

beforeEach(() => {
  vi.useFakeTimers()
  api.refresh.mockReset().mockResolvedValue(null)
  api.enterWall.mockReset()
  hub.follow.mockReset().mockReturnValue(() => {})
  useWallStore.setState({ token: 'of-the-link', error: null })
})

afterEach(() => {
  vi.useRealTimers()
})

it('a display is let in by its link', async () => {
  api.enterWall.mockResolvedValue(signedIn)
  await initSession()
  expect(api.enterWall).toHaveBeenCalledExactlyOnceWith('of-the-link')
  expect(useSessionStore.getState()).toMatchObject({ status: 'signedIn', wall: true, role: 'viewer' })
})

it('a display keeps trying while the server cannot be reached', async () => {
  api.enterWall.mockRejectedValueOnce(away).mockRejectedValueOnce(away).mockResolvedValue(signedIn)
  const done = initSession()
  await vi.advanceTimersByTimeAsync(1)
  expect(useSessionStore.getState().status).toBe('unreachable')
  await vi.advanceTimersByTimeAsync(11_000)
  await done
  expect(useSessionStore.getState().status).toBe('signedIn')
})

it('a link that was taken back says so and is not tried again', async () => {
  api.enterWall.mockRejectedValue(
    new ApiError(401, { code: 'WALL_TOKEN', detail: 'This link is no longer valid.' }),
  )
  await initSession()
  expect(api.enterWall).toHaveBeenCalledTimes(1)
  expect(useWallStore.getState().error).toBe('This link is no longer valid.')
  expect(useSessionStore.getState().status).toBe('signedOut')
})

it('a page that was opened while the server was away goes on by itself', async () => {
  api.refresh.mockRejectedValueOnce(away).mockResolvedValue({ ...signedIn, wall: false })
  const done = restoreSession()
  await vi.advanceTimersByTimeAsync(1)
  expect(useSessionStore.getState().status).toBe('unreachable')
  await vi.advanceTimersByTimeAsync(6_000)
  await done
  expect(useSessionStore.getState()).toMatchObject({ status: 'signedIn', wall: false })
})

it('what else is in the way is said in the server’s words', async () => {
  const words = 'Pages of http://other are not let in.'
  api.refresh.mockRejectedValueOnce(new ApiError(403, { code: 'ORIGIN_REFUSED', detail: words }))
  const done = restoreSession()
  await vi.advanceTimersByTimeAsync(1)
  expect(useSessionStore.getState()).toMatchObject({ status: 'unreachable', trouble: words })
  await vi.advanceTimersByTimeAsync(6_000)
  await done
  expect(useSessionStore.getState()).toMatchObject({ status: 'signedOut', trouble: null })
})

it('a link pasted into a display that is open lets it in', async () => {
  useWallStore.setState({ token: null })
  await initSession()
  expect(useSessionStore.getState().status).toBe('signedOut')
  api.enterWall.mockResolvedValue(signedIn)
  useWallStore.setState({ token: 'pasted' })
  await vi.advanceTimersByTimeAsync(1)
  expect(api.enterWall).toHaveBeenCalledExactlyOnceWith('pasted')
  expect(useSessionStore.getState()).toMatchObject({ status: 'signedIn', wall: true })
})

it('says that it is not connected while what connects it cannot be fetched, and tries again', async () => {
  const follow = vi.fn()
  hub.follow.mockImplementationOnce(() => {
    throw new TypeError('Failed to fetch dynamically imported module')
  })
  hub.follow.mockReturnValue(follow)
  api.refresh.mockResolvedValue({ ...signedIn, wall: false })
  await restoreSession()
  await vi.waitFor(() => expect(useConnectionStore.getState().status).toBe('reconnecting'))
  expect(follow).not.toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(6_000)
  expect(follow).toHaveBeenCalledOnce()
})
