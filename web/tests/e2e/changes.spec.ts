import { expect, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { proxmoxRequest } from '../support/proxmox.ts'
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

test('an edit in Proxmox appears in the timeline with its user and diff', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/c/lab/guest/105')
  await page
    .getByRole('navigation', { name: 'Guest sections' })
    .getByRole('link', { name: 'Changes' })
    .click()
  await expect(page.getByText('The history of the configuration of spare (105) starts at')).toBeVisible()

  await proxmoxRequest(lab, 'PUT', '/nodes/pve3/qemu/105/config', { cores: '3' })
  const change = page.getByRole('listitem').filter({ hasText: 'CPU cores changed' })
  // The server reads a configuration at most once in two seconds.
  await expect(async () => {
    await page.getByRole('button', { name: 'Refresh', exact: true }).click()
    await expect(change).toBeVisible({ timeout: 1_000 })
  }).toPass()
  await expect(change).toContainText('@')
  await change.getByRole('button', { name: 'Show diff' }).click()
  await expect(change).toContainText('cores: 3')
  await checkAccessibility(page, 'the changes of a guest')

  await page.goto(`${server.url}/c/lab/node/pve3/changes`)
  await expect(change).toBeVisible()
  expect(pageErrors).toEqual([])
})
