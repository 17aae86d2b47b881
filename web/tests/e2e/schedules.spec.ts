import { expect, test } from '@playwright/test'
import { collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.use({ timezoneId: 'Europe/Berlin' })

test.beforeEach(async () => {
  lab = await Simulator.start('--scenario', 'three-nodes')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
})

test.afterEach(async () => {
  await server?.stop()
  await lab?.stop()
})

test('shows how a typed schedule is read, or why it is refused', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/automation')
  await page.getByRole('button', { name: 'Create schedule' }).click()
  const form = page.getByRole('dialog')
  await page.getByLabel('Guest', { exact: true }).selectOption('104')
  await page.getByLabel('Frequency').selectOption('Custom')

  await form.getByLabel('Schedule', { exact: true }).fill('every 5 hours')
  await expect(form).toContainText('such as “every 6 hours”')
  await form.getByLabel('Schedule', { exact: true }).fill('first sunday of the month at 3am')
  await expect(form).toContainText('On the first Sunday of every month at 03:00')
  await expect(form).toContainText(/Next \(Europe\/Berlin\): Sun.* 03:00 · Sun/)

  await page.getByRole('button', { name: 'Review schedule' }).click()
  await expect(page.getByRole('dialog', { name: 'Create schedule: Create snapshot?' })).toContainText(
    'on the first Sunday of every month at 03:00 (Europe/Berlin)',
  )
})

test('creates, pauses and deletes a nightly snapshot schedule', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/c/lab/automation')
  await expect(page.getByText('No schedules')).toBeVisible()

  await page.getByRole('button', { name: 'Create schedule' }).click()
  await page.getByLabel('Guest', { exact: true }).selectOption('104')
  await page.getByRole('button', { name: 'Review schedule' }).click()
  const plan = page.getByRole('dialog', { name: 'Create schedule: Create snapshot?' })
  await expect(plan).toContainText('every day at 02:00 (Europe/Berlin)')
  await expect(plan).toContainText('keep the newest 7')
  await plan.getByRole('button', { name: 'Create schedule' }).click()
  const row = page.getByRole('row').filter({ hasText: '(104)' })
  await expect(row).toContainText('Every day at 02:00')

  const tabs = page.getByRole('navigation', { name: 'Automation sections' })
  await tabs.getByRole('link', { name: 'Runs', exact: true }).click()
  await expect(row).toHaveCount(5)
  await tabs.getByRole('link', { name: 'Schedules' }).click()

  await page.getByRole('button', { name: /^Actions for Create snapshot/ }).click()
  await page.getByRole('menuitem', { name: 'Pause schedule' }).click()
  await expect(row).toContainText('Paused')
  await page.getByRole('button', { name: /^Actions for Create snapshot/ }).click()
  await page.getByRole('menuitem', { name: 'Delete schedule…' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Delete schedule' }).click()
  await expect(page.getByText('No schedules')).toBeVisible()
  expect(pageErrors).toEqual([])
})

test('offers a recurring backup as a Proxmox backup job', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/automation')
  await page.getByRole('button', { name: 'Create schedule' }).click()
  await page.getByLabel('Action', { exact: true }).selectOption('backup_guest')
  await page.getByLabel('Guest', { exact: true }).selectOption('104')
  await page.getByLabel('Frequency').selectOption('Weekly')

  await page.getByRole('button', { name: 'Create backup job…' }).click()

  const form = page.getByRole('dialog', { name: 'Create backup job' })
  await expect(form).toContainText('Every Sunday at 02:00')
  await expect(form.getByRole('checkbox', { name: /104/ })).toBeChecked()
})
