// Receives terminal output in Chromium with the dashboard's SignalR client, without rendering it. Prints one line of
// JSON with the rates in megabytes per second.
import { readFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import { launch, password, url, user } from './browser.mjs'

const browser = await launch()
// The browser copies every WebSocket message of a Playwright page to Playwright, which would dominate the result.
// This page is therefore opened through DevTools directly.
const devtools = await browser.newBrowserCDPSession()
const { targetId } = await devtools.send('Target.createTarget', { url: 'about:blank' })
const { sessionId } = await devtools.send('Target.attachToTarget', { targetId })
const call = (method, params) =>
  new Promise((done, failed) => {
    devtools.once('Target.receivedMessageFromTarget', ({ message }) => {
      const { result, error } = JSON.parse(message)
      if (error) failed(new Error(`${method}: ${error.message}`))
      else done(result)
    })
    devtools.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id: 1, method, params }) }).catch(failed)
  })
async function run(work, argument) {
  const expression = typeof work === 'string' ? work : `(${work})(${JSON.stringify(argument)})`
  const { result, exceptionDetails: problem } = await call('Runtime.evaluate', { expression, awaitPromise: true, returnByValue: true })
  if (problem) throw new Error(problem.exception?.description ?? problem.text)
  return result.value
}

await call('Page.navigate', { url })
for (const name of ['signalr', 'signalr-protocol-msgpack'])
  await run(await readFile(resolve(import.meta.dirname, `../web/node_modules/@microsoft/${name}/dist/browser/${name}.js`), 'utf8'))
await run(
  async (credentials) => {
    const response = await fetch('/api/auth/login', { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(credentials) })
    if (!response.ok) throw new Error(`${response.status}: ${await response.text()}`)
  },
  { user, password },
)
const rates = await run(
  async ({ cluster, node, megabytes, rounds }) => {
    const rates = []
    const encoder = new TextEncoder()
    for (let round = 0; round < rounds; round++) {
      const hub = new signalR.HubConnectionBuilder()
        .withUrl('/hubs/terminal', { skipNegotiation: true, transport: signalR.HttpTransportType.WebSockets })
        .withHubProtocol(new signalR.protocols.msgpack.MessagePackHubProtocol())
        .build()
      let [received, acknowledged, text] = [0, 0, '']
      const type = (keys) => hub.send('Input', encoder.encode(keys))
      const ended = new Promise((done, failed) => {
        hub.on('Exited', done)
        hub.on('Failed', (code, message) => failed(new Error(`${code}: ${message}`)))
      })
      const ready = new Promise((done) => {
        hub.on('Output', (bytes, cursor) => {
          received += bytes.length
          if (received < 10_000) text += new TextDecoder().decode(bytes)
          if (text.includes('ready\r\n')) done()
          if (cursor - acknowledged < 64 * 1_024) return
          acknowledged = cursor
          hub.send('Drawn', cursor)
        })
      })
      await hub.start()
      await hub.invoke('Start', cluster, `node/${node}`, 80, 24)
      await type(`stty -echo; echo rea''dy; read -r; head -c ${megabytes}000000 /dev/zero | tr '\\0' a; exit\r`)
      await ready
      const [before, startedAt] = [received, performance.now()]
      await type('\r')
      await ended
      rates.push((received - before) / 1_000 / (performance.now() - startedAt))
      await hub.stop()
    }
    return rates
  },
  JSON.parse(process.env.JARVIS_TERMINAL),
)
console.log(JSON.stringify(rates))
await browser.close()
