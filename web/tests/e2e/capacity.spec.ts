import { expect, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'three-nodes')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

test('the capacity page finds a node for a guest and predicts a node failure', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  const row = (table: string, text: string) =>
    page.getByRole('table', { name: table, exact: true }).getByRole('row').filter({ hasText: text })
  await signIn(page, server.url, '/c/lab/nodes')
  await page.getByRole('link', { name: 'Plan capacity' }).click()
  await expect(row('Node allocation', 'pve1')).toContainText('3 of 16')
  await expect(row('Storage allocation', 'nfs')).toBeVisible()

  await page.getByLabel('Memory (GiB)').fill('40')
  await page.getByRole('button', { name: 'Find a node' }).click()
  await expect(row('Placement', 'pve1')).toContainText('Fits')
  await expect(row('Placement', 'pve2')).toContainText('Does not fit')

  await page.getByLabel('If this node fails').selectOption('pve1')
  await expect(page.getByText('The cluster keeps quorum')).toBeVisible()
  await expect(row('Affected guests', 'web (100)')).toContainText('Restarts')
  await expect(row('Affected guests', 'dns (101)')).toContainText('Not managed by HA')
  await expect(page.getByText(/Checked \d+ running guest/)).toBeVisible()
  await checkAccessibility(page, 'Capacity')

  await page.setViewportSize({ width: 390, height: 844 })
  const getHiddenWidths = () =>
    page.locator('.data-table').evaluateAll((tables) => tables.map((t) => t.scrollWidth - t.clientWidth))
  await expect.poll(async () => Math.max(...(await getHiddenWidths()))).toBe(0)
  await checkAccessibility(page, 'Capacity on a phone')
  expect(pageErrors).toEqual([])
})
