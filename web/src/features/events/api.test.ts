import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { getRelativeUrl } from '../../../tests/support/mockFetch.ts'
import { ApiError } from '../../lib/api/http.ts'
import { login, refreshAccessToken } from '../../lib/auth/tokens.ts'
import { getMetrics } from '../history/api.ts'
import { getEvents } from './api.ts'

const requests: { url: string; token: string | null }[] = []
let responses: Record<string, (() => Response)[]> = {}

const json = (status: number, body: unknown) =>
  new Response(JSON.stringify(body), { status, headers: { 'content-type': 'application/json' } })
const session = (token: string) => () =>
  json(200, { accessToken: token, expiresIn: 900, role: 'admin', user: 'admin' })
const unauthorized = () =>
  json(401, { title: 'No', detail: 'The session is over', code: 'SESSION_ENDED', traceId: 't1' })

beforeEach(async () => {
  requests.length = 0
  responses = { '/api/auth/login': [session('first')] }
  vi.stubGlobal('fetch', (request: Request) => {
    const url = getRelativeUrl(request)
    requests.push({ url, token: request.headers.get('authorization') })
    const respond = responses[url.split('?')[0] ?? '']?.shift()
    return respond ? Promise.resolve(respond()) : Promise.reject(new TypeError('connection refused'))
  })
  await login('admin', 'secret')
  requests.length = 0
})

afterEach(() => vi.unstubAllGlobals())

it('refreshes a rejected token once and retries the request', async () => {
  responses['/api/events'] = [unauthorized, () => json(200, { items: [], next: null })]
  responses['/api/auth/refresh'] = [session('second')]
  await expect(getEvents('lab', 'warning', 7)).resolves.toEqual({ items: [], next: null })
  expect(requests).toEqual([
    {
      url: '/api/events?limit=100&cluster=lab&general=true&severity=warning&before=7',
      token: 'Bearer first',
    },
    { url: '/api/auth/refresh', token: null },
    {
      url: '/api/events?limit=100&cluster=lab&general=true&severity=warning&before=7',
      token: 'Bearer second',
    },
  ])
})

it('throws the server error when the session has ended', async () => {
  responses['/api/events'] = [unauthorized]
  responses['/api/auth/refresh'] = [unauthorized]
  await expect(getEvents('lab', null, null)).rejects.toMatchObject({
    message: 'The session is over',
    status: 401,
    code: 'SESSION_ENDED',
    traceId: 't1',
  })
})

it('sends no token without a session', async () => {
  responses['/api/auth/refresh'] = [() => new Response(null, { status: 204 })]
  await expect(refreshAccessToken()).resolves.toBeNull()
  responses['/api/events'] = [unauthorized]
  responses['/api/auth/refresh'] = [() => new Response(null, { status: 204 })]
  await expect(getEvents('lab', null, null)).rejects.toMatchObject({ status: 401 })
  expect(requests[1]?.token).toBeNull()
})

it('merges concurrent refreshes', async () => {
  responses['/api/auth/refresh'] = [session('second')]
  const [first, second] = await Promise.all([refreshAccessToken(), refreshAccessToken()])
  expect(first).toBe(second)
  expect(requests).toHaveLength(1)
})

it('does not treat an unreachable server as an ended session', async () => {
  await expect(refreshAccessToken()).rejects.toBeInstanceOf(ApiError)
  await expect(getMetrics('a b', 'guest/100', 'hour')).rejects.toMatchObject({ status: 0 })
  expect(requests.at(-1)?.url).toBe('/api/clusters/a%20b/metrics/guest/100?range=hour')
})

it('reports the status of a response that is not JSON', async () => {
  responses['/api/events'] = [
    () => new Response('<html>', { status: 502, headers: { 'content-type': 'text/html' } }),
  ]
  await expect(getEvents('lab', null, null)).rejects.toMatchObject({
    message: 'The server returned status 502',
    status: 502,
  })
})

it('does not retry a request as a different user', async () => {
  responses['/api/events'] = [unauthorized, () => json(200, { items: [], next: null })]
  responses['/api/auth/refresh'] = [
    () => json(200, { accessToken: 'second', expiresIn: 900, role: 'viewer', user: 'bob' }),
  ]
  await expect(getEvents('lab', 'warning', null)).rejects.toMatchObject({ code: 'SESSION_ENDED' })
  expect(requests.map(({ url }) => url.split('?')[0])).toEqual(['/api/events', '/api/auth/refresh'])
})
