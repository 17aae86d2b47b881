import { expect, test } from '@playwright/test'
import { FastClock } from '../support/clock.ts'
import { signIn } from '../support/pageHelpers.ts'
import { getClusterResources } from '../support/proxmox.ts'
import { Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  const clock = new FastClock()
  lab = await Simulator.start('--scenario', 'three-nodes', ...clock.flags)
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], clock.settings)
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

const TASK = { timeout: 60_000 }

const listVmids = async () => (await getClusterResources(lab)).map(({ vmid }) => vmid)

test('a restore test passes and leaves no guest behind', async ({ page }) => {
  const before = await listVmids()
  await signIn(page, server.url, '/c/lab/backups/drills')
  await expect(page.getByText('No restore tests')).toBeVisible()

  await page.getByRole('button', { name: 'Run restore test…' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Guest', { exact: true }).selectOption('103')
  await expect(dialog.getByText(/no backup was found/).first()).toBeVisible()
  await dialog.getByLabel('Guest', { exact: true }).selectOption('101')
  await expect(dialog.getByRole('region', { name: 'Plan' })).toContainText('to a temporary guest on pve1')
  await dialog.getByRole('button', { name: 'Run restore test' }).click()

  await expect(page.getByRole('row').filter({ hasText: 'dns (101)' })).toContainText('Passed', TASK)
  await expect.poll(listVmids, TASK).toEqual(before)

  await page.getByRole('link', { name: 'Schedule restore test…' }).click()
  await expect(page.getByRole('dialog', { name: 'Create schedule' }).getByLabel('Action')).toHaveValue(
    'test_restore',
  )
})
