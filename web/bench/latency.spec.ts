import type { LLMock } from '@copilotkit/aimock'
import { expect, type Page, test } from '@playwright/test'
import { trayNotices } from '../tests/support/actionResults.ts'
import { clickButton } from '../tests/support/connect.ts'
import { claudeSettings, startMockLlm } from '../tests/support/models.ts'
import { liveIndicator, signIn } from '../tests/support/pageHelpers.ts'
import { watchSockets } from '../tests/support/sockets.ts'
import { Server, Simulator } from '../tests/support/stack.ts'
import { reportDuration } from './figures.ts'

let lab: Simulator
let models: LLMock
let server: Server

test.beforeEach(async () => {
  ;[lab, models] = await Promise.all([Simulator.start('--scenario', 'three-nodes'), startMockLlm()])
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], claudeSettings(models.url))
})

test.afterEach(async () => {
  await server?.stop()
  await models?.stop()
  await lab?.stop()
})

/** Resolves with the time at which the page's next DELETE request is answered. */
async function nextDeletion(page: Page): Promise<number> {
  const response = await page.waitForResponse((candidate) => candidate.request().method() === 'DELETE')
  expect(response.status()).toBe(204)
  return performance.now()
}

/** Resolves with the time of the next click, taken in the page so that Playwright's own checks are not counted. */
const nextClick = (page: Page): Promise<number> =>
  page.evaluate(
    () =>
      new Promise((resolve) =>
        addEventListener('click', () => resolve(Date.now()), { capture: true, once: true }),
      ),
  )

test('measures the disconnect of a revoked session', async ({ page, browser }) => {
  const other = await browser.newPage()
  const sockets = watchSockets(other)
  await signIn(other, server.url)
  await signIn(page, server.url, '/settings/account')
  await sockets.open()
  const revokedAt = nextDeletion(page)
  await clickButton(page, /^End session/)
  const delay = (await sockets.closed()) - (await revokedAt)
  reportDuration('session revoked to sockets closed', Math.max(0, delay))
  await other.close()
})

test('measures the disconnect of a revoked wall display', async ({ page, browser }) => {
  await signIn(page, server.url, '/settings/wall')
  await page.getByLabel('Name', { exact: true }).fill('Hall')
  await clickButton(page, 'Create link')
  const link = (await page.locator('.command-snippet pre').textContent()) ?? ''
  await clickButton(page, 'Done')
  const display = await browser.newPage()
  const sockets = watchSockets(display)
  await display.goto(link)
  await expect(display.locator('.wall-summary')).toContainText(/\w+/)
  await sockets.open()
  await clickButton(page, /^Revoke.*Hall/)
  const revokedAt = nextDeletion(page)
  await page.getByRole('dialog').getByRole('button', { name: 'Revoke link' }).click()
  const delay = (await sockets.closed()) - (await revokedAt)
  reportDuration('wall display revoked to sockets closed', Math.max(0, delay))
  await display.close()
})

test('measures the end of a stopped answer in a second tab', async ({ page, context }) => {
  models.onMessage('endless', { content: 'and so on '.repeat(1_000) }, { chunkSize: 7, latency: 100 })
  await signIn(page, server.url, '/chat')
  await page.getByRole('combobox', { name: /model/i }).selectOption('Claude')
  await page.getByLabel('Message').fill('an endless one')
  await page.getByLabel('Message').press('Enter')
  await expect(page.getByRole('log')).toContainText('and so on')
  const other = await context.newPage()
  await other.goto(page.url())
  await expect(other.getByRole('log')).toContainText('and so on')
  const clickedAt = nextClick(page)
  await clickButton(page, 'Stop answer')
  await other
    .getByRole('log')
    .getByText(/^stopped$/i)
    .waitFor()
  reportDuration('Stop clicked to answer stopped in a second tab', Date.now() - (await clickedAt))
})

test('measures the delay until a node without power is shown as offline', async ({ page }) => {
  await signIn(page, server.url)
  await expect(liveIndicator(page)).toHaveText('Live')
  const node = Object.keys(lab.ready.fingerprints).at(-1) ?? ''
  await expect(page.getByRole('link', { name: `${node}, online` })).toBeVisible()
  const failedAt = performance.now()
  await lab.injectFault('node-off', node)
  await page.getByRole('link', { name: `${node}, offline` }).waitFor()
  reportDuration('node powered off to shown as offline', performance.now() - failedAt)
})

test('measures the delay until a crashed guest is reported', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/guests')
  await expect(page.locator('a[data-vmid="102"]')).toHaveAttribute('data-state', 'running')
  const crashedAt = performance.now()
  await lab.injectFault('guest-crash', '102')
  await trayNotices(page).filter({ hasText: '(102) stopped' }).waitFor({ state: 'attached' })
  // Proxmox refreshes its guest list every 10 s, and the server reads that list every 10 s.
  reportDuration('guest crashed to toast shown', performance.now() - crashedAt)
})
