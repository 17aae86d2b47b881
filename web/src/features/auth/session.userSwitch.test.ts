import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildClusterView } from '../../../tests/support/clusterFixtures.ts'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { resetStores } from '../../app/resetStores.ts'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { queryClient } from '../../lib/api/queryClient.ts'
import { refreshAccessToken } from '../../lib/auth/tokens.ts'
import { navigate, usePathname } from '../../lib/routing/navigation.ts'
import { clusterFromView } from '../clusters/clusterState.ts'
import { setCluster, useClusterStore } from '../clusters/store.ts'
import { initSession, signIn, signOut } from './session.ts'
import { useSessionStore } from './store.ts'

type EnsureSession = (refused: boolean) => Promise<boolean>
const startSubscriptions = vi.fn((_signal: AbortSignal, _ensureSession: EnsureSession) => {})
const hooks = { resetStores, loadSubscriptions: async () => ({ startSubscriptions }) }

const session = (user: string, role: string) => ({
  status: 200,
  body: { accessToken: user, expiresIn: 900, role, user, emergency: false, wall: false },
})

class FakeChannel {
  static all: FakeChannel[] = []
  static posted: unknown[] = []
  onmessage: ((event: { data: unknown }) => void) | null = null
  constructor() {
    FakeChannel.all.push(this)
  }
  postMessage = (message: unknown) => void FakeChannel.posted.push(message)
  close = () => {}
}

async function signInAsAda(): Promise<void> {
  await initSession(hooks)
  await signIn('ada', 'secret')
  await vi.waitFor(() => expect(startSubscriptions).toHaveBeenCalled())
  setCluster(clusterFromView(buildClusterView('lab', []), 1))
  queryClient.setQueryData(['sessions'], ['ada’s session'])
}

beforeEach(() => {
  FakeChannel.all = []
  FakeChannel.posted = []
  vi.stubGlobal('BroadcastChannel', FakeChannel)
  startSubscriptions.mockClear()
})
afterEach(() => {
  vi.unstubAllGlobals()
})

it('restarts as the user who signed in in another tab', async () => {
  mockFetch({
    'POST /api/auth/refresh': [{ status: 204 }, session('bob', 'viewer')],
    'POST /api/auth/login': session('ada', 'admin'),
  })
  await signInAsAda()
  startSubscriptions.mockClear()
  FakeChannel.all.at(-1)?.onmessage?.({ data: 'signed in' })
  await vi.waitFor(() => expect(useSessionStore.getState()).toMatchObject({ user: 'bob', role: 'viewer' }))
  expect(useClusterStore.getState().clusters).toEqual({})
  expect(queryClient.getQueryCache().getAll()).toEqual([])
  await vi.waitFor(() => expect(startSubscriptions).toHaveBeenCalledTimes(1))
})

it('keeps all data when the same user’s token is refreshed', async () => {
  mockFetch({
    'POST /api/auth/refresh': [{ status: 204 }, session('ada', 'admin')],
    'POST /api/auth/login': session('ada', 'admin'),
  })
  await signInAsAda()
  startSubscriptions.mockClear()
  await refreshAccessToken()
  expect(Object.keys(useClusterStore.getState().clusters)).toEqual(['lab'])
  expect(startSubscriptions).not.toHaveBeenCalled()
})

it('reports a failed sign-out, and notifies other tabs of a successful one', async () => {
  mockFetch({
    'POST /api/auth/refresh': { status: 204 },
    'POST /api/auth/login': session('ada', 'admin'),
    'POST /api/auth/logout': [problemResponse(403, 'ORIGIN_REFUSED', 'Not from here.'), { status: 204 }],
  })
  await signInAsAda()
  await signOut()
  expect(useConnectionStore.getState().error).toBe('Not from here. You are still signed in.')
  await signOut()
  expect(useSessionStore.getState()).toMatchObject({ status: 'signedOut', user: null })
  expect(queryClient.getQueryData(['sessions'])).toBeUndefined()
  expect(useConnectionStore.getState().error).toBeNull()
  expect(FakeChannel.posted).toEqual(['signed in', 'signed out'])
})

it('shows why a session was revoked and keeps the URL', async () => {
  mockFetch({
    'POST /api/auth/refresh': [
      { status: 204 },
      problemResponse(401, 'SESSION_ENDED', 'Revoked by bob. Sign in again.'),
    ],
    'POST /api/auth/login': session('ada', 'admin'),
  })
  navigate('/c/lab/activity', true)
  await signInAsAda()
  const [, ensureSession] = startSubscriptions.mock.lastCall ?? []
  expect(await ensureSession?.(true)).toBe(false)
  expect(useSessionStore.getState()).toMatchObject({
    status: 'signedOut',
    expired: true,
    signOutReason: 'Revoked by bob. Sign in again.',
  })
  expect(usePathname.getState().path).toBe('/c/lab/activity')
})

it('sends a revoked wall display to /wall', async () => {
  const wall = { ...session('hall', 'viewer').body, wall: true }
  mockFetch({
    'POST /api/auth/refresh': [
      { status: 200, body: wall },
      problemResponse(401, 'SESSION_ENDED', 'Sign in again.'),
    ],
  })
  navigate('/c/lab', true)
  await initSession(hooks)
  await vi.waitFor(() => expect(startSubscriptions).toHaveBeenCalled())
  const [, ensureSession] = startSubscriptions.mock.lastCall ?? []
  await ensureSession?.(true)
  expect(useSessionStore.getState()).toMatchObject({ status: 'signedOut', wall: false })
  expect(usePathname.getState().path).toBe('/wall')
})
