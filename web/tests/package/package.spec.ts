import { expect, type Page, test } from '@playwright/test'
import type { MonitorStatus } from '../../src/contract/rest.gen.ts'
import { chromiumForHttps } from '../support/chromium.ts'
import { clickButton } from '../support/connect.ts'
import { collectPageErrors, liveIndicator } from '../support/pageHelpers.ts'
import { admin } from '../support/stack.ts'
import { type NewServer, startPackagedServer } from './packagedServer.ts'
import { openTargetCluster, readGuest, type TargetCluster } from './targetCluster.ts'
import { startWebhookReceiver, type WebhookReceiver } from './webhookReceiver.ts'

// docs/development/testing.md lists the variables that aim this journey at an installed Jarvis and a real cluster.
const installedLink = process.env.JOURNEY_SETUP_LINK
const BUILD_TIMEOUT_MS = 2_700_000
/** Jarvis runs with its default polling, grace periods and notification grouping. */
const expectEventually = expect.configure({ timeout: 300_000 })

test.use({
  launchOptions: chromiumForHttps(`EXCLUDE ${installedLink ? new URL(installedLink).hostname : '127.0.0.1'}`),
  actionTimeout: 120_000,
})
test.describe.configure({ timeout: 900_000 })

let server: NewServer
let cluster: TargetCluster
let receiver: WebhookReceiver

test.beforeAll(async () => {
  test.setTimeout(BUILD_TIMEOUT_MS)
  server = installedLink ? { setupLink: installedLink, stop: async () => {} } : await startPackagedServer()
  cluster = await openTargetCluster()
  receiver = await startWebhookReceiver(process.env.JOURNEY_RECEIVER ?? '127.0.0.1:0')
})

test.afterAll(async () => {
  receiver?.stop()
  await server?.stop()
  await cluster?.stop()
})

async function connectCluster(page: Page): Promise<void> {
  await clickButton(page, /^Connect a Proxmox VE cluster/)
  await page.getByLabel('Node address').fill(cluster.url)
  await clickButton(page, /^Connect$/)
  await page.getByLabel(/I verified/).check()
  await clickButton(page, 'Trust certificate')
  await page.getByLabel('API token').fill(cluster.token)
  await clickButton(page, 'Test connection')
  await clickButton(page, 'Add cluster')
}

async function addChannel(page: Page): Promise<void> {
  await clickButton(page, /^Add channel/)
  await page.getByLabel('Type', { exact: true }).selectOption('webhook')
  await page.getByLabel('Address', { exact: true }).fill(receiver.url)
  await clickButton(page, /^Add$/)
  await clickButton(page, /^Send test/)
  await expect
    .poll(() => receiver.messages.map(({ title }) => title))
    .toContain('Test notification for Webhook')
  await clickButton(page, /^Next$/)
}

/** A guest that the monitor has never seen running has not crashed. */
async function waitForFirstCheck(page: Page): Promise<void> {
  const options = { ignoreHTTPSErrors: true, failOnStatusCode: true }
  const { origin } = new URL(server.setupLink)
  const session = await page.request.post(`${origin}/api/auth/login`, { ...options, data: admin })
  const headers = { authorization: `Bearer ${(await session.json()).accessToken}` }
  const getStatus = async (): Promise<MonitorStatus> =>
    (await page.request.get(`${origin}/api/monitor/status`, { ...options, headers })).json()
  await expect.poll(async () => (await getStatus()).clusters[0]?.lastEvaluatedAt).toBeTruthy()
}

test('a new user sets up the package, is notified of a crash and approves the fix on a phone', async ({
  page,
  browser,
}) => {
  const pageErrors = collectPageErrors(page)
  const { name, status } = await readGuest(cluster)
  const guest = `${name} (${cluster.vmid})`
  expect(status, `the status of ${guest} before the journey`).toBe('running')

  await test.step('set up', async () => {
    await page.goto(server.setupLink)
    await page.getByLabel('Password', { exact: true }).fill(admin.password)
    await clickButton(page, 'Create account')
    await connectCluster(page)
    await addChannel(page)
    await clickButton(page, /^Continue without a model/)
    await clickButton(page, 'Skip passphrase')
    await clickButton(page, 'Skip recovery key')
    await clickButton(page, /^Ask first/)
    await clickButton(page, 'Skip SSH')
    await clickButton(page, 'Open dashboard')
    await expect(liveIndicator(page)).toHaveText('Live')
    await waitForFirstCheck(page)
  })

  const message = await test.step('crash the guest and receive the notification', async () => {
    await cluster.crashGuest()
    const findMessage = () => receiver.messages.find(({ target }) => target === `guest/${cluster.vmid}`)
    await expectEventually.poll(() => findMessage() ?? receiver.messages).toMatchObject({ over: false })
    return findMessage()
  })
  expect(`${message?.title} ${message?.text}`).toContain(guest)
  expect(message?.url).toContain(`${new URL(server.setupLink).origin}/`)

  const phone = await browser.newPage({
    viewport: { width: 390, height: 844 },
    isMobile: true,
    hasTouch: true,
  })
  const phoneErrors = collectPageErrors(phone)
  const saveScreenshot = (file: string) => phone.screenshot({ path: test.info().outputPath(file) })

  await test.step('follow the link, sign in and approve', async () => {
    await phone.goto(message?.url ?? '')
    await phone.getByLabel('User', { exact: true }).fill(admin.user)
    await phone.getByLabel('Password').fill(admin.password)
    await phone.getByRole('button', { name: 'Sign in' }).tap()
    await expect(phone.getByRole('heading', { level: 1 })).toContainText(guest)
    await phone.getByRole('button', { name: 'Review fix' }).tap()
    const dialog = phone.getByRole('dialog')
    await expect(dialog).toContainText(name)
    await saveScreenshot('approval.png')
    expect((await readGuest(cluster)).status, 'before the approval').toBe('stopped')
    await dialog.getByRole('button', { name: 'Approve' }).tap()
  })

  await test.step('see it resolved', async () => {
    await expectEventually(phone.locator('.problem-state')).toHaveText('Resolved')
    await saveScreenshot('resolved.png')
    expect((await readGuest(cluster)).status).toBe('running')
    await expectEventually
      .poll(() => receiver.messages)
      .toContainEqual(expect.objectContaining({ thread: message?.thread, over: true }))
  })
  expect([...pageErrors, ...phoneErrors]).toEqual([])
})
