// @vitest-environment node
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import { beforeEach, expect, it, vi } from 'vitest'

const folder = join(import.meta.dirname, '../public')
const source = readFileSync(join(folder, 'sw.js'), 'utf8').replace(
  'const ASSETS = []',
  "const ASSETS = ['/assets/now-12345678.js']",
)

const origin = 'https://jarvis.example'
const cached = new Map<string, Response>()
const network = vi.fn<(request: Request | string) => Promise<Response>>()
const listeners = new Map<string, (event: unknown) => void>()

const pathOf = (request: Request | string) =>
  new URL(typeof request === 'string' ? request : request.url, origin).pathname
const cache = {
  match: async (request: Request | string) => cached.get(pathOf(request)),
  put: async (request: Request, response: Response) => void cached.set(pathOf(request), response),
  keys: async () => [...cached.keys()].map((path) => new Request(origin + path)),
  delete: async (request: Request) => cached.delete(pathOf(request)),
  addAll: async (requests: readonly Request[]) => {
    for (const request of requests) {
      cached.set(pathOf(request), new Response('offline'))
    }
  },
}

const clients = {
  claim: async () => {},
  matchAll: vi.fn<() => Promise<readonly unknown[]>>(),
  openWindow: vi.fn(),
}

const showNotification = vi.fn()

/** Dispatches a fetch event. Returns undefined if the worker leaves the request to the browser. */
async function dispatchFetch(
  path: string,
  init: { mode?: string; method?: string } = {},
): Promise<Response | undefined> {
  let response: Promise<Response> | undefined
  listeners.get('fetch')?.({
    request: { url: origin + path, method: 'GET', mode: 'cors', ...init },
    respondWith: (result: Promise<Response>) => {
      response = result
    },
  })
  return response
}

beforeEach(() => {
  cached.clear()
  network.mockReset()
  const serverResponse = new Response('from the server')
  Object.defineProperty(serverResponse, 'type', { value: 'basic' })
  network.mockResolvedValue(serverResponse)
  runInNewContext(source, {
    self: {
      location: new URL(origin),
      addEventListener: (name: string, listener: (event: unknown) => void) => listeners.set(name, listener),
      clients,
      registration: { showNotification },
      skipWaiting: async () => {},
    },
    caches: { open: async () => cache, match: cache.match, keys: async () => ['jarvis-1'] },
    fetch: network,
    URL,
    Request: class extends Request {
      constructor(path: string) {
        super(origin + path)
      }
    },
    Response,
  })
})

it.each(['/api/clusters', '/api/auth/refresh', '/hubs/cluster', '/metrics', '/openapi/v1.json'])(
  'never intercepts or caches %s',
  async (path) => {
    expect(await dispatchFetch(path)).toBeUndefined()
    expect(await dispatchFetch(path, { method: 'POST' })).toBeUndefined()
    expect(cached.size).toBe(0)
  },
)

it('fetches a hashed asset only once', async () => {
  expect(await (await dispatchFetch('/assets/now-12345678.js'))?.text()).toBe('from the server')
  expect(await dispatchFetch('/assets/now-12345678.js')).toBeDefined()
  expect(network).toHaveBeenCalledTimes(1)
})

it('never caches the page, and shows the offline page without a server', async () => {
  await (await dispatchFetch('/c/home', { mode: 'navigate' }))?.text()
  expect(cached.size).toBe(0)
  cached.set('/offline.html', new Response('cannot be reached'))
  network.mockRejectedValue(new TypeError('Failed to fetch'))
  expect(await (await dispatchFetch('/c/home', { mode: 'navigate' }))?.text()).toBe('cannot be reached')
})

it('deletes the assets of earlier builds', async () => {
  cached.set('/assets/old-12345678.js', new Response(''))
  cached.set('/assets/now-12345678.js', new Response(''))
  let done: Promise<unknown> | undefined
  listeners.get('activate')?.({
    waitUntil: (work: Promise<unknown>) => {
      done = work
    },
  })
  await done
  expect([...cached.keys()]).toEqual(['/assets/now-12345678.js'])
})

it('shows a push message with its tag', async () => {
  const message = { title: 'Resolved: web', body: 'Running', href: '/problems/i1', tag: 'a1', quiet: true }
  listeners.get('push')?.({ data: { json: () => message }, waitUntil: () => {} })
  expect(showNotification).toHaveBeenCalledExactlyOnceWith('Resolved: web', {
    body: 'Running',
    tag: 'a1',
    renotify: false,
    icon: '/icon-192.png',
    data: { href: '/problems/i1' },
  })
})

it('opens the target of a notification in an open window or a new one', async () => {
  const clickNotification = async () => {
    let done: Promise<unknown> | undefined
    listeners.get('notificationclick')?.({
      notification: { close: () => {}, data: { href: '/c/home/guest/101' } },
      waitUntil: (work: Promise<unknown>) => {
        done = work
      },
    })
    await done
  }
  const open = { focus: vi.fn(), postMessage: vi.fn() }
  clients.matchAll.mockResolvedValueOnce([open]).mockResolvedValueOnce([])
  await clickNotification()
  expect(open.focus).toHaveBeenCalledTimes(1)
  expect(open.postMessage).toHaveBeenCalledWith({ go: '/c/home/guest/101' })
  await clickNotification()
  expect(clients.openWindow).toHaveBeenCalledExactlyOnceWith('/c/home/guest/101')
})

it('has no inline script or style in the offline page', () => {
  const html = readFileSync(join(folder, 'offline.html'), 'utf8')
  expect(html).toContain('Jarvis cannot be reached')
  expect(html).not.toMatch(/<script(?![^>]*\ssrc=)|<style|\sstyle=|\son\w+=/)
})
