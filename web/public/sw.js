// Caches hashed assets and the offline page. API responses, hub traffic and index.html are never cached.
const OFFLINE = ['/offline.html', '/offline.css', '/offline.js', '/icon.svg']
const ASSETS = [] // Filled in by the build.
const CACHE = 'jarvis-1'

self.addEventListener('install', (event) => {
  event.waitUntil(
    caches
      .open(CACHE)
      .then((cache) => cache.addAll(OFFLINE.map((path) => new Request(path, { cache: 'reload' }))))
      .then(() => self.skipWaiting()),
  )
})

/** Deletes the entries that this build does not use. */
async function pruneCache() {
  const cache = await caches.open(CACHE)
  const currentPaths = new Set([...OFFLINE, ...ASSETS])
  for (const request of await cache.keys())
    if (!currentPaths.has(new URL(request.url).pathname)) await cache.delete(request)
  for (const name of await caches.keys()) if (name !== CACHE) await caches.delete(name)
}

self.addEventListener('activate', (event) => {
  event.waitUntil(pruneCache().then(() => self.clients.claim()))
})

async function fetchAsset(request) {
  const cache = await caches.open(CACHE)
  const cached = await cache.match(request, { ignoreVary: true })
  if (cached) return cached
  const response = await fetch(request)
  // The page still works if the cache is full.
  if (response.ok && response.type === 'basic') await cache.put(request, response.clone()).catch(() => {})
  return response
}

async function fetchPage(request) {
  try {
    return await fetch(request)
  } catch {
    return (await caches.match('/offline.html')) ?? Response.error()
  }
}

self.addEventListener('fetch', (event) => {
  const { request } = event
  const url = new URL(request.url)
  if (request.method !== 'GET' || url.origin !== self.location.origin) return
  if (request.mode === 'navigate') event.respondWith(fetchPage(request))
  else if (ASSETS.includes(url.pathname)) event.respondWith(fetchAsset(request))
  else if (OFFLINE.includes(url.pathname))
    event.respondWith(fetch(request).catch(async () => (await caches.match(url.pathname)) ?? Response.error()))
})

/** Opens the target of a notification, in an open window if there is one. */
async function openTarget(href) {
  const [client] = await self.clients.matchAll({ type: 'window' })
  if (!client) return self.clients.openWindow(href)
  await client.focus()
  client.postMessage({ go: href })
}

/** Shows a push message. It replaces an earlier notification with the same tag. */
self.addEventListener('push', (event) => {
  const { title = 'Jarvis', body, href = '/', tag = 'jarvis', quiet = false } = event.data?.json() ?? {}
  const options = { body, tag, renotify: !quiet, icon: '/icon-192.png', data: { href } }
  event.waitUntil(self.registration.showNotification(title, options))
})

self.addEventListener('notificationclick', (event) => {
  event.notification.close()
  event.waitUntil(openTarget(event.notification.data?.href ?? '/'))
})
