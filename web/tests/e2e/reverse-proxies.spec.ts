import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Browser, chromium, expect, type Page, test } from '@playwright/test'
import { chromiumForHttps } from '../support/chromium.ts'
import { FastClock } from '../support/clock.ts'
import { collectPageErrors, liveIndicator, openConsole, signIn } from '../support/pageHelpers.ts'
import { proxmoxRequest } from '../support/proxmox.ts'
import {
  findProxy,
  PROXY_HOST,
  type ProxyKind,
  ReverseProxy,
  readNetworkExample,
  replaceRequired,
} from '../support/reverseProxy.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

let folder: string
let lab: Simulator
let server: Server
let proxy: ReverseProxy | undefined
let browser: Browser | undefined

test.beforeAll(async () => {
  const clock = new FastClock()
  folder = mkdtempSync(join(tmpdir(), 'jarvis-config-'))
  // The test server's variables override only the example's port and data folder.
  const config = join(folder, 'jarvis.json')
  writeFileSync(config, readNetworkExample('json'))
  lab = await Simulator.start('--scenario', 'three-nodes', ...clock.flags)
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], {
    ...clock.settings,
    JARVIS_CONFIG: config,
  })
})

test.afterEach(async () => {
  await browser?.close()
  await proxy?.stop()
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
  rmSync(folder, { recursive: true, force: true })
})

/** Starts the proxy, and a browser that reaches it at the example's name on every port, including 443. */
async function openBrowser(
  kind: ProxyKind,
  options?: Parameters<typeof ReverseProxy.start>[2],
): Promise<Page> {
  test.skip(!findProxy(kind), `${kind} is not installed. ./test.sh --full installs it where it can.`)
  proxy = await ReverseProxy.start(kind, server.url, options)
  browser = await chromium.launch(chromiumForHttps(`MAP ${PROXY_HOST} 127.0.0.1:${proxy.port}`))
  return browser.newPage()
}

test('the settings example listens where the proxy examples point', () => {
  expect(JSON.parse(readNetworkExample('json')).Server).toMatchObject({ Address: '127.0.0.1', Port: 5080 })
})

for (const [kind, port] of [
  ['nginx', 443],
  ['nginx', 8443],
  ['caddy', 443],
  ['traefik', 443],
] as const) {
  test(`sign-in, live updates and a console work behind ${kind} on port ${port}`, async () => {
    const { origin } = new URL(`https://${PROXY_HOST}:${port}`)
    const page = await openBrowser(kind)
    const pageErrors = collectPageErrors(page)
    await page.addInitScript(() =>
      localStorage.setItem('jarvis-terminal-look', JSON.stringify({ state: { spoken: true }, version: 0 })),
    )
    await signIn(page, origin, '/c/lab/guest/104')
    await expect(liveIndicator(page)).toHaveText('Live')

    const name = `${kind}-${port}`
    await proxmoxRequest(lab, 'PUT', '/nodes/pve3/qemu/104/config', { name })
    await expect(page.getByRole('heading', { name, level: 1 })).toBeVisible()
    await openConsole(page, 'Text console')
    const screen = page.locator('.pane .xterm-accessibility-tree')
    await expect(screen).toContainText(':~#')
    await page.keyboard.type('uname\n')
    await expect(screen).toContainText('Linux')

    const getIssuer = async () =>
      (await (await fetch('/.well-known/oauth-authorization-server')).json()).issuer
    expect(await page.evaluate(getIssuer)).toBe(origin)
    expect(pageErrors).toEqual([])
  })
}

test('the startup screen explains a proxy that does not forward WebSockets', async () => {
  const page = await openBrowser('nginx', {
    edit: (example) => replaceRequired(example, 'proxy_set_header Upgrade $http_upgrade;', ''),
  })
  await page.goto(`https://${PROXY_HOST}`)
  await page.getByLabel('User', { exact: true }).fill(admin.user)
  await page.getByLabel('Password').fill(admin.password)
  await page.getByRole('button', { name: 'Sign in' }).click()
  await expect(page.getByRole('list', { name: 'Checks' })).toContainText('the proxy must forward WebSockets')
})

test('the first page and the log explain a proxy that drops the port', async () => {
  const page = await openBrowser('nginx', {
    edit: (example) => replaceRequired(example, '$http_host', '$host'),
  })
  await page.goto(`https://${PROXY_HOST}:8443`)
  const reason = `The origin https://${PROXY_HOST}:8443 is not allowed, because the request arrived for https://${PROXY_HOST}.`
  await expect(page.getByText(reason)).toBeVisible()
  await expect.poll(() => server.output).toContain(reason)
})

for (const [variant, upstream] of [
  ['keeps', '127.0.0.1:5080;'],
  ['strips', '127.0.0.1:5080/;'],
] as const) {
  test(`a sub-path says that Jarvis needs its own host name if the proxy ${variant} the prefix`, async () => {
    const page = await openBrowser('nginx', {
      edit: (example) =>
        replaceRequired(
          replaceRequired(example, 'location / ', 'location /jarvis/ '),
          '127.0.0.1:5080;',
          upstream,
        ),
      path: '/jarvis/',
    })
    await page.goto(`https://${PROXY_HOST}/jarvis/`)
    await expect(page.getByText('Jarvis needs its own host name')).toBeVisible()
    await expect(page.getByText('Loading…')).toBeHidden()
  })
}

test('the sub-path notice stays hidden while the scripts load', async ({ page }) => {
  await page.route('**/assets/*.js', (route) => route.abort())
  await page.goto(server.url)
  await expect(page.getByText('Loading…')).toBeVisible()
  await expect(page.getByText('Jarvis needs its own host name')).toBeHidden()
})
