import { afterEach, beforeEach, expect, expectTypeOf, it, vi } from 'vitest'
import { getRelativeUrl } from '../../../tests/support/mockFetch.ts'
import type { Challenge, KillSwitchView, UserView } from '../../contract/rest.gen.ts'
import { api } from './request.ts'

const fetchMock = vi.fn<(request: Request) => Promise<Response>>()

function getLastRequest(): Request {
  const request = fetchMock.mock.lastCall?.[0]
  if (!request) {
    throw new Error('No request was sent')
  }
  return request
}

beforeEach(() => {
  fetchMock.mockReset().mockImplementation(async () => new Response(null, { status: 204 }))
  vi.stubGlobal('fetch', fetchMock)
})

afterEach(() => {
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

// `tsc` checks this test: it fails if one of the marked lines compiles.
it('does not compile with a wrong path, method, parameter, body or result type', async () => {
  // @ts-expect-error: unknown path
  await api.get('/api/user')
  // @ts-expect-error: the path has no PUT
  await api.put('/api/users')
  // @ts-expect-error: missing path parameter
  await api.delete('/api/users/{name}')
  // @ts-expect-error: a VMID is a number
  await api.get('/api/clusters/{key}/guests/{vmid}/config', { path: { key: 'lab', vmid: '100' } })
  // @ts-expect-error: unknown query parameter
  await api.get('/api/alerts', { query: { clusters: 'lab' } })
  // @ts-expect-error: missing body
  await api.put('/api/monitor/killswitch')
  // @ts-expect-error: `active` is a boolean
  await api.put('/api/monitor/killswitch', { body: { active: 'yes' } })
  // @ts-expect-error: the result is a list of users
  const _: KillSwitchView = await api.get('/api/users')

  expectTypeOf(await api.get('/api/users')).toEqualTypeOf<readonly UserView[]>()
  expectTypeOf(await api.get('/api/voice/challenge')).toEqualTypeOf<Challenge | undefined>()
})

it('encodes parameters and omits those that are null', async () => {
  await api.get('/api/clusters/{key}/backup-files', {
    path: { key: 'a/b' },
    query: { volume: 'x&y', path: null },
  })
  expect(getRelativeUrl(getLastRequest())).toBe('/api/clusters/a%2Fb/backup-files?volume=x%26y')
})

it('sends a JSON body with the idempotency key and the preference for an early response', async () => {
  await api.post('/api/tools/execute', {
    body: { tool: 'start_vm' },
    respondAsync: true,
  })
  const request = getLastRequest()
  expect(request.headers.get('content-type')).toBe('application/json')
  expect(request.headers.get('idempotency-key')).toMatch(/^[\w-]{16,}$/)
  expect(request.headers.get('prefer')).toBe('respond-async')
  expect(await request.json()).toEqual({ tool: 'start_vm' })
})

const createToken = (name: string) => api.post('/api/wall', { body: { name } })
const getKeys = () => fetchMock.mock.calls.map(([request]) => request.headers.get('idempotency-key'))

it('gives the repeat of a write the same key until the server has answered', async () => {
  await Promise.all([createToken('Hall'), createToken('Hall')])
  await createToken('Hall')
  const [first, concurrent, later] = getKeys()
  expect(concurrent).toBe(first)
  expect(later).not.toBe(first)
})

it('keeps the key of a write whose response was lost, also across a read', async () => {
  fetchMock.mockRejectedValueOnce(new TypeError('Failed to fetch'))
  await expect(createToken('Hall')).rejects.toThrow('The server cannot be reached')
  await api.post('/api/tools/execute', { body: { tool: 'get_vms' }, isRead: true })
  await createToken('Hall')
  const [lost, read, retry] = getKeys()
  expect([read, retry]).toEqual([null, lost])
})

it('treats a write as new after another one', async () => {
  const setKillSwitch = (active: boolean) => api.put('/api/monitor/killswitch', { body: { active } })
  fetchMock.mockRejectedValueOnce(new TypeError('Failed to fetch'))
  await expect(setKillSwitch(true)).rejects.toThrow()
  await setKillSwitch(false)
  await setKillSwitch(true)
  expect(new Set(getKeys()).size).toBe(3)
})

it('sends a file unchanged', async () => {
  await api.put('/api/files/uploads/{id}', {
    path: { id: '1' },
    body: new Blob(['text'], { type: 'text/plain' }),
  })
  const request = getLastRequest()
  expect(request.headers.get('content-type')).toBe('application/octet-stream')
  expect(await request.text()).toBe('text')
})

it('times out after 15 seconds, unless the call has its own timeout or signal', async () => {
  const timeout = vi.spyOn(AbortSignal, 'timeout')
  await api.get('/api/users')
  await api.get('/api/users', { timeoutMs: 60_000 })
  await api.get('/api/users', { signal: new AbortController().signal })
  expect(timeout.mock.calls).toEqual([[15_000], [60_000]])
})
