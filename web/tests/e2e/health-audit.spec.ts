import { expect, test } from '@playwright/test'
import type { MonitorStatus } from '../../src/contract/rest.gen.ts'
import { signIn } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.beforeEach(async () => {
  lab = await Simulator.start('--scenario', 'three-nodes')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
  await expect
    .poll(async () => (await server.api<MonitorStatus>('/api/monitor/status')).clusters[0]?.lastEvaluatedAt)
    .toBeTruthy()
})

test.afterEach(async () => {
  await server?.stop()
  await lab?.stop()
})

test('ignores a recommendation with a reason and shows it in the printable report', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/problems')
  await page.getByRole('button', { name: 'Run health check' }).click()
  const panel = page.getByRole('region', { name: 'Recommendations' })
  await expect(panel).toContainText('Last health check')
  const showAll = panel.getByRole('button', { name: /^Show all/ })
  if (await showAll.isVisible()) {
    await showAll.click()
  }

  const recommendation = panel.locator('.recommendation').filter({ hasText: 'root@pam has no second factor' })
  await expect(recommendation).toContainText('One leaked password')
  await recommendation.getByText('One leaked password').click()
  await recommendation.getByRole('button', { name: 'Ignore…' }).click()
  await page.getByRole('dialog').getByLabel('Reason').fill('Reachable only by VPN')
  await page.getByRole('button', { name: 'Ignore recommendation' }).click()
  await expect(panel.getByText('Ignored (1)')).toBeVisible()

  await panel.getByRole('link', { name: 'Weekly report' }).click()
  const report = page.getByRole('region', { name: 'Lab' })
  await expect(report.getByRole('img', { name: /^Backup tasks/ })).toBeVisible()
  await report.getByText('Details', { exact: true }).click()
  await expect(report).toContainText('Reason (admin): Reachable only by VPN')
  await expect(report).toContainText('How to fix it')
  await page.getByRole('button', { name: 'Send by e-mail' }).click()
  await expect(page.getByRole('alert').filter({ hasText: 'add an e-mail channel' })).toBeVisible()

  await page.emulateMedia({ media: 'print' })
  await expect(page.getByRole('button', { name: 'Print report' })).toBeHidden()
  await expect(report.getByRole('heading', { name: 'Ignored' })).toHaveCSS('color', 'rgb(0, 0, 0)')
  await expect(page.locator('.backdrop')).toBeHidden()
})
