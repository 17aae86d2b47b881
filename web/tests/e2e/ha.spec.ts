import { expect, type Page, test } from '@playwright/test'
import { expectActionResult } from '../support/actionResults.ts'
import { checkAccessibility, collectPageErrors, openSection, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let single: Simulator
let server: Server

const row = (page: Page, table: string, text: string) =>
  page.getByRole('table', { name: table, exact: true }).getByRole('row').filter({ hasText: text })

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'homelab')
  single = await Simulator.start('--scenario', 'fleet', '--nodes', '1', '--guests', '2')
  server = await Server.start([
    { key: 'lab', name: 'Lab', simulator: lab },
    { key: 'single', name: 'Single', simulator: single },
  ])
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
  await single?.stop()
})

test('follows the fixes of a prediction until the guest fails over, and removes it from HA', async ({
  page,
}, testInfo) => {
  const pageErrors = collectPageErrors(page)
  const dialog = page.getByRole('dialog')
  await signIn(page, server.url, '/c/lab')
  await openSection(page, 'HA and replication')
  await expect(row(page, 'HA guests', 'nextcloud (120)')).toContainText('Started')
  await expect(row(page, 'Replication jobs', 'postgres (121)')).toContainText('OK')

  await page.getByLabel('If this node fails').selectOption('hermes')
  const grafana = row(page, 'Affected guests', 'grafana (126)')
  await grafana.getByRole('button', { name: 'Add to HA…' }).click()
  await expect(dialog).toContainText('It keeps running on hermes.')
  await expect(dialog).toContainText('with no replica on')
  await expect(dialog).toContainText('fences itself when it loses quorum')
  await checkAccessibility(page, 'add to HA')
  await page.screenshot({ path: testInfo.outputPath('add.png') })
  await dialog.getByRole('button', { name: 'Add to HA' }).click()

  await grafana.getByRole('button', { name: 'Replicate…' }).click()
  await expect(dialog).toContainText('from hermes to pico every 15 minutes')
  await checkAccessibility(page, 'create a replication job')
  await dialog.getByRole('button', { name: 'Create job' }).click()
  await row(page, 'Replication jobs', 'grafana (126)').getByRole('button', { name: 'Run now' }).click()
  await expectActionResult(page, 'Replicated grafana (126) to pico')
  await expect(grafana).toContainText('Restarts')
  await checkAccessibility(page, 'HA and replication')
  await page.screenshot({ path: testInfo.outputPath('ha.png') })
  await page.setViewportSize({ width: 390, height: 844 })
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
  await page.screenshot({ path: testInfo.outputPath('ha-phone.png'), fullPage: true })
  await page.setViewportSize({ width: 1440, height: 900 })

  await grafana.getByRole('link').click()
  const panel = page.getByRole('region', { name: 'HA and replication' })
  await expect(panel).toContainText('If hermes fails: Restarts on pico')
  await expect(panel).toContainText('Replication to pico OK')
  await expect(page.getByRole('link', { name: 'Edit firewall in Proxmox' })).toHaveAttribute(
    'href',
    /lxc%2F126:.*:=firewall$/,
  )
  await checkAccessibility(page, 'the HA state of a guest')
  await page.screenshot({ path: testInfo.outputPath('guest.png') })
  await panel.getByRole('button', { name: 'Remove from HA' }).click()
  await dialog.getByRole('button', { name: 'Remove from HA' }).click()
  await expect(panel).toContainText('Not managed')
  expect(pageErrors).toEqual([])
})

test('says why a guest cannot be replicated', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/ha')
  await page.getByRole('button', { name: 'Create replication job…' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Guest').selectOption('111')
  await dialog.getByRole('button', { name: 'Continue' }).click()
  await expect(dialog).toContainText('hermes has no ZFS storage named tank')
  await expect(dialog.getByRole('button', { name: 'Create job' })).toBeDisabled()
})

test('shows nothing of HA on a single node', async ({ page }) => {
  await signIn(page, server.url, '/c/single/guests')
  await page.getByRole('table', { name: 'Guests' }).getByRole('rowheader').getByRole('link').first().click()
  await expect(page.getByRole('region', { name: 'Details' })).toBeVisible()
  await expect(page.getByText(/HA and replication|HA state/)).toHaveCount(0)
})
