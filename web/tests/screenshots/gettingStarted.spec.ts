// Walks through docs/guide/getting-started.md and saves its pictures to docs/images. PICTURES=guide selects this test.
import { join } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import type { HealthPage, MonitorStatus } from '../../src/contract/rest.gen.ts'
import { startWebhookReceiver } from '../package/webhookReceiver.ts'
import { clickButton, trustCertificate } from '../support/connect.ts'
import { liveIndicator, passStartupChecks, waitForPageLoad } from '../support/pageHelpers.ts'
import { admin, root, Server, Simulator } from '../support/stack.ts'

const FILTER = new RegExp(process.env.PICTURES ?? '', 'i')
const VMID = '102'
/** Jarvis runs with its default polling and grace periods. */
const expectEventually = expect.configure({ timeout: 300_000 })

test.skip(!FILTER.test('guide'))
test.describe.configure({ timeout: 900_000 })
test.use({ viewport: { width: 1280, height: 800 }, contextOptions: { reducedMotion: 'reduce' } })

const savePicture = (page: Page, name: string, fullPage = false) =>
  page.screenshot({ path: join(root, 'docs/images', `${name}.png`), animations: 'disabled', fullPage })

async function createAccount(page: Page, server: Server): Promise<void> {
  await expect.poll(() => server.setupLink).toBeTruthy()
  await page.goto(server.setupLink ?? '')
  await page.getByLabel('Password', { exact: true }).fill(admin.password)
  await savePicture(page, 'create-account')
  await clickButton(page, 'Create account')
}

async function connectCluster(page: Page, lab: Simulator): Promise<void> {
  await clickButton(page, /^Connect a Proxmox VE cluster/)
  await trustCertificate(page, lab)
  await page.getByRole('radio', { name: 'Monitor and manage', exact: true }).check()
  await expect(page.getByText(/^Run these commands as root/)).toBeVisible()
  await savePicture(page, 'create-token', true)
  await page.getByLabel('API token').fill(lab.ready.token)
  await clickButton(page, 'Test connection')
  await clickButton(page, 'Add cluster')
}

async function addChannel(page: Page, url: string): Promise<void> {
  await clickButton(page, /^Add channel/)
  await page.getByLabel('Type', { exact: true }).selectOption('webhook')
  await page.getByLabel('Address', { exact: true }).fill(url)
  await clickButton(page, /^Add$/)
  await clickButton(page, /^Send test/)
  await expect(page.getByText('Test message sent')).toBeVisible()
  await savePicture(page, 'test-notification')
  await clickButton(page, /^Next$/)
}

async function finishWizard(page: Page): Promise<void> {
  await clickButton(page, /^Continue without a model/)
  await clickButton(page, 'Skip passphrase')
  await clickButton(page, 'Skip recovery key')
  await clickButton(page, /^Ask first/)
  await clickButton(page, 'Skip SSH')
  await clickButton(page, 'Open dashboard')
  await expect(liveIndicator(page)).toHaveText('Live')
}

/** Returns the ID of the crash's incident. */
async function crashGuest(server: Server, lab: Simulator): Promise<string> {
  // A guest that the monitor has never seen running has not crashed.
  await expect
    .poll(async () => (await server.api<MonitorStatus>('/api/monitor/status')).clusters[0]?.lastEvaluatedAt)
    .toBeTruthy()
  await lab.injectFault('guest-crash', VMID)
  const findIncident = async () =>
    (await server.api<HealthPage>('/api/monitor/health')).items[0]?.problems.find(
      ({ target, incidentId }) => target === `guest/${VMID}` && incidentId,
    )?.incidentId
  await expectEventually.poll(findIncident).toBeTruthy()
  return (await findIncident()) ?? ''
}

async function approveFix(page: Page): Promise<void> {
  const reviewButton = page.getByRole('main').getByRole('button', { name: 'Review fix' })
  await expectEventually(reviewButton).toBeVisible()
  await waitForPageLoad(page)
  await savePicture(page, 'problem')

  await reviewButton.click()
  const approveButton = page.getByRole('dialog').getByRole('button', { name: 'Approve' })
  await expect(approveButton).toBeEnabled()
  await savePicture(page, 'approve-fix')

  await approveButton.click()
  await expectEventually(page.locator('.problem-state')).toHaveText('Resolved')
  await waitForPageLoad(page)
  await savePicture(page, 'resolved')
}

test('getting started', async ({ page }) => {
  const lab = await Simulator.start('--scenario', 'three-nodes')
  const receiver = await startWebhookReceiver('127.0.0.1:0')
  let server: Server | undefined
  try {
    server = await Server.startWithoutAccount()
    await createAccount(page, server)
    await connectCluster(page, lab)
    await addChannel(page, receiver.url)
    await finishWizard(page)
    await page.goto(`${server.url}/problems/${await crashGuest(server, lab)}`)
    await passStartupChecks(page)
    await approveFix(page)
  } finally {
    receiver.stop()
    await Promise.all([server?.stop(), lab.stop()])
  }
})
