import { expect, type Page, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, openSection, signIn } from '../support/pageHelpers.ts'
import { sendApiRequest } from '../support/send.ts'
import { admin, freePort, Server, Simulator } from '../support/stack.ts'

const passphrase = 'correct horse'
let lab: Simulator
let server: Server

async function approve(page: Page, action: string): Promise<void> {
  await page.getByRole('dialog').getByLabel('Approval passphrase').fill(passphrase)
  await page.getByRole('dialog').getByRole('button', { name: action }).click()
}

test.beforeAll(async () => {
  const nutPort = await freePort()
  lab = await Simulator.start('--scenario', 'three-nodes', '--nut-port', String(nutPort))
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
  await sendApiRequest(server, 'PUT', '/api/keyword', { password: admin.password, keyword: passphrase })
  const ups = { name: 'Rack UPS', host: '127.0.0.1', port: nutPort, upsName: 'ups', cluster: 'lab' }
  await sendApiRequest(server, 'POST', '/api/ups', ups)
  // A server inside a container would ask where it runs.
  await sendApiRequest(server, 'PUT', '/api/power/order', { jarvisOutside: true })
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

test('edits the shutdown order, and says what starts the nodes again', async ({ page }, testInfo) => {
  const pageErrors = collectPageErrors(page)
  const dialog = page.getByRole('dialog')
  const order = page.getByRole('region', { name: 'Shutdown order' })
  const wake = page.getByRole('region', { name: 'Start after a power cut' })
  const stages = order.getByRole('list', { name: 'Stages' }).getByRole('listitem')
  await signIn(page, server.url, '/c/lab')
  await openSection(page, 'Power')
  await expect(stages.nth(1)).toContainText('dns (101)')
  await expect(wake).toContainText('Jarvis runs outside this cluster')
  await checkAccessibility(page, 'Power')
  await page.screenshot({ path: testInfo.outputPath('power.png'), fullPage: true })

  await order.getByRole('button', { name: 'Edit order…' }).click()
  await dialog.getByLabel('db (102)', { exact: true }).selectOption('After all others')
  await dialog.getByLabel('Jarvis runs in').selectOption('103')
  await checkAccessibility(page, 'shutdown order')
  await dialog.getByRole('button', { name: 'Save order' }).click()

  await expect(stages.nth(2)).toContainText('db (102)')
  await expect(wake).toContainText('The firmware must start pve2 and enough other nodes for quorum.')
  await page.setViewportSize({ width: 390, height: 844 })
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
  await page.screenshot({ path: testInfo.outputPath('power-phone.png'), fullPage: true })
  expect(pageErrors).toEqual([])
})

test('sets up a power plan that only reports until it is armed', async ({ page }, testInfo) => {
  const dialog = page.getByRole('dialog')
  const plan = page.getByRole('region', { name: 'Power plan' })
  await signIn(page, server.url, '/c/lab/power')

  await plan.getByRole('button', { name: 'Set up plan…' }).click()
  await dialog.getByText('Options', { exact: true }).click()
  await dialog.getByRole('checkbox', { name: 'ci (104)' }).check()
  await expect(dialog.getByRole('region', { name: 'Plan' })).toContainText('After 3 minutes on battery')
  await checkAccessibility(page, 'power plan')
  await approve(page, 'Save plan')

  await expect(plan).toContainText('Report only')
  await expect(plan).toContainText('Stop ci (104) After 3 minutes on battery')
  await plan.getByRole('button', { name: 'Arm plan…' }).click()
  const arming = page.getByRole('dialog', { name: 'Arm the power plan of Lab?' })
  await expect(arming).toContainText(/Rack UPS is on mains power .* would be met after about \d+ min/)
  await checkAccessibility(page, 'arm the power plan')
  await page.screenshot({ path: testInfo.outputPath('arm.png') })
  await arming.getByRole('button', { name: 'Arm plan' }).click()
  await expect(plan.getByRole('status')).toContainText('Armed')

  await plan.getByText('Details', { exact: true }).click()
  await plan.getByRole('button', { name: 'Delete plan…' }).click()
  await page.getByRole('button', { name: 'Delete plan', exact: true }).click()
  await expect(plan).toContainText('No power plan')
})

test('shuts down a node and offers to start it', async ({ page }) => {
  const dialog = page.getByRole('dialog')
  const shutdowns = page.getByRole('region', { name: 'Shutdown and start' })
  await signIn(page, server.url, '/c/lab/power')

  await page.getByRole('button', { name: 'Shut down…' }).click()
  await expect(dialog).toContainText('Shut down Lab: 5 running guests and 3 nodes')
  await checkAccessibility(page, 'shut down the cluster')
  await dialog.getByLabel('Nodes', { exact: true }).selectOption('pve3')
  await expect(dialog).toContainText('Shut down pve3 and its 1 running guest.')
  await approve(page, 'Shut down node')

  await expect(shutdowns.getByRole('list', { name: 'Progress' })).toContainText('Power off pve3')
  await expect(shutdowns).toContainText('Powered off pve3.', { timeout: 120_000 })
  await expect(shutdowns.getByRole('button', { name: 'Start pve3' })).toBeEnabled()
})
