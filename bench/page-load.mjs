// Measures the first load of the page in Chromium with an empty cache, signed in, and prints one line of JSON.
import { launch, password, signIn, url, user } from './browser.mjs'

const timeout = 60_000
// Chromium uses half a second of CPU time to build a new window, which is not part of loading the page.
const windowStartupMs = 2_000

const json = async (path, init) => {
  const response = await fetch(url + path, init)
  if (!response.ok) throw new Error(`${path}: ${response.status} ${await response.text()}`)
  return response.json()
}
const { accessToken } = await json('/api/auth/login', {
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify({ user, password }),
})
// The server is ready before its first poll of the cluster has finished.
let nodes = []
for (let tries = 0; nodes.length === 0 && tries < 100; tries++) {
  if (tries > 0) await new Promise((resolve) => setTimeout(resolve, 200))
  nodes = (await json('/api/cluster', { headers: { authorization: `Bearer ${accessToken}` } })).nodes
}

const browser = await launch()
try {
  const first = await browser.newContext()
  const login = await first.newPage()
  await login.goto(url, { timeout })
  await signIn(login)
  await login.getByText(nodes[0].name).first().waitFor({ timeout })
  const storageState = await first.storageState()
  await first.close()

  const context = await browser.newContext({ storageState, viewport: { width: 1440, height: 900 } })
  const page = await context.newPage()
  const devtools = await context.newCDPSession(page)
  await devtools.send('Network.enable')
  await devtools.send('Network.setExtraHTTPHeaders', { headers: { 'accept-encoding': 'gzip' } })
  const kinds = new Map()
  const bytes = {}
  devtools.on('Network.responseReceived', (e) => kinds.set(e.requestId, e.type))
  devtools.on('Network.loadingFinished', (e) => {
    const kind = kinds.get(e.requestId) ?? 'Other'
    bytes[kind] = (bytes[kind] ?? 0) + e.encodedDataLength
  })
  // Records the time of the first frame that shows a node of the live cluster.
  await page.addInitScript((name) => {
    const checkFrame = () => {
      if (document.body?.innerText.includes(name)) requestAnimationFrame(() => { window.firstNodeAt = performance.now() })
      else requestAnimationFrame(checkFrame)
    }
    requestAnimationFrame(checkFrame)
  }, nodes[0].name)
  await page.waitForTimeout(windowStartupMs)
  await page.goto(url, { timeout, waitUntil: 'commit' })
  await page.waitForFunction(() => window.firstNodeAt > 0, null, { timeout })
  const paintMilliseconds = await page.evaluate(() => window.firstNodeAt)
  await page.waitForLoadState('load')
  const fontBytes = bytes.Font ?? 0
  const gzipBytes = Object.values(bytes).reduce((sum, n) => sum + n, 0) - fontBytes
  console.log(JSON.stringify({ paintMilliseconds, gzipBytes, fontBytes, bytes }))
} finally {
  await browser.close()
}
