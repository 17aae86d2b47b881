import { expect, type Page, test } from '@playwright/test'
import type { ScheduleList, SettingsPage } from '../../src/contract/rest.gen.ts'
import { expectActionResult } from '../support/actionResults.ts'
import { FastClock } from '../support/clock.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { proxmoxRequest } from '../support/proxmox.ts'
import { Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  const clock = new FastClock()
  lab = await Simulator.start('--scenario', 'three-nodes', ...clock.flags)
  // Before the server starts, so that its first measurements and its first health check see them.
  for (const vmid of ['102', '103', '104']) {
    await lab.injectFault('guest-load', vmid, { root: '93' })
  }
  await lab.injectFault('guest-swap-last', '104')
  await lab.injectFault('stock-repositories', 'pve2')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], clock.settings)
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

const dialog = (page: Page) => page.getByRole('dialog').last()
const dialogButton = (page: Page, name: string) => dialog(page).getByRole('button', { name, exact: true })
const getDisk = async (path: string) =>
  (await proxmoxRequest<{ scsi0: string }>(lab, 'GET', `${path}/config`)).scsi0
const getOverrides = async (vmid: number) =>
  (await server.api<SettingsPage>('/api/monitor/settings')).settings.targets[`lab guest/${vmid}`]

async function openDiskProblem(page: Page, guest: string): Promise<void> {
  await signIn(page, server.url, '/c/lab/problems')
  await page
    .getByRole('region', { name: 'Open problems' })
    .getByRole('link', { name: `${guest} is low on disk space` })
    .click()
}

test('a full file system shows its largest folders, and Add space ends the problem', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await openDiskProblem(page, 'db (102)')
  const folders = page.getByRole('table', { name: 'Largest folders of /' })
  await expect(folders.getByRole('rowheader')).toHaveText([
    '/var/lib/docker',
    '/var/log',
    '/usr',
    'Files directly in /',
  ])
  await checkAccessibility(page, 'a full file system')

  await page.getByRole('button', { name: 'Add space to /' }).click()
  await dialog(page).getByLabel('Space to add (GiB)').fill('32')
  await expect(dialog(page).getByRole('region', { name: 'Plan' })).toContainText('64 → 96 GiB')
  // A double click grows the disk once.
  await dialogButton(page, 'Add space').dblclick()

  await expectActionResult(page, 'Added space to db (102)')
  expect(await getDisk('/nodes/pve2/qemu/102')).toContain('size=96G')
  await expect(page.locator('.problem-state')).toHaveText('Resolved')
  expect(pageErrors).toEqual([])
})

test('Add space refuses a disk with swap at its end, and Ignore ends the problem', async ({ page }) => {
  await openDiskProblem(page, 'ci (104)')
  await page.getByRole('button', { name: 'Add space to /' }).click()
  await expect(dialog(page).getByRole('alert')).toContainText('sda2 (swap) follows sda1')
  await expect(dialogButton(page, 'Add space')).toBeDisabled()
  await dialogButton(page, 'Cancel').click()
  expect(await getDisk('/nodes/pve3/qemu/104')).toContain('size=80G')

  await page.getByRole('button', { name: 'Ignore', exact: true }).click()
  await expect(page.locator('.problem-state')).toHaveText('Closed')
  expect(await getOverrides(104)).toMatchObject({ 'guest-disk:/': { ignored: true } })

  await page.goto(`${server.url}/c/lab/guest/104`)
  await expect(page.getByText('/ (ext4, ignored)')).toBeVisible()
  await page.getByRole('button', { name: 'Actions for /', exact: true }).click()
  await page.getByRole('menuitem', { name: 'Set thresholds…' }).click()
  await dialog(page).getByLabel('Ignore this file system').uncheck()
  await dialogButton(page, 'Save').click()
  await expect.poll(() => getOverrides(104)).toBeUndefined()
})

test('a container without SSH leads to the setup, and its own thresholds end the problem', async ({
  page,
}) => {
  await openDiskProblem(page, 'cache (103)')
  const panel = page.getByRole('region', { name: 'Largest folders of /' })
  await expect(panel.getByRole('button', { name: 'Set up SSH' })).toBeVisible()

  await panel.getByRole('button', { name: 'Set thresholds…' }).click()
  await dialog(page).getByLabel('Warning (%)').fill('98')
  await dialog(page).getByLabel('Critical (%)').fill('99')
  await dialogButton(page, 'Save').click()

  await expect(page.locator('.problem-state')).toHaveText('Closed')
  await page.goto(`${server.url}/settings/monitoring`)
  await page.getByRole('button', { name: 'Remove override of File system / for lab guest/103' }).click()
  await expect.poll(() => getOverrides(103)).toBeUndefined()
})

test('the first health check finds the enterprise repository, and its button switches it', async ({
  page,
}) => {
  await signIn(page, server.url, '/c/lab/problems')
  const recommendation = page
    .locator('.recommendation')
    .filter({ hasText: 'Enterprise repository without a subscription' })
  await recommendation.locator('.recommendation-title').click()
  await expect(recommendation.getByRole('link', { name: 'Node → Subscription' })).toHaveAttribute(
    'href',
    /node%2Fpve2.*support$/,
  )

  await recommendation.getByRole('button', { name: 'Use the no-subscription repository' }).click()
  await expect(dialog(page).getByRole('row', { name: 'no-subscription off → on' })).toBeVisible()
  await dialogButton(page, 'Switch repository').click()

  await expectActionResult(page, 'Switched to the no-subscription repository')
  const repositories = await proxmoxRequest<{ 'standard-repos': { handle: string; status?: number }[] }>(
    lab,
    'GET',
    '/nodes/pve2/apt/repositories',
  )
  const enabled = repositories['standard-repos'].filter(({ status }) => status).map(({ handle }) => handle)
  expect(enabled).toEqual(['no-subscription'])
  await expect(recommendation).toBeHidden()
})

test('the upkeep menu of a node says which actions need SSH', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/node/pve1/updates')
  await page.getByRole('button', { name: 'Upkeep' }).click()

  for (const name of ['Remove old kernels', 'Check upgrade readiness']) {
    await expect(page.getByRole('menuitem', { name })).toBeDisabled()
    await expect(page.getByRole('menuitem', { name })).toHaveAccessibleDescription('Needs SSH to pve1')
  }
  await expect(page.getByRole('menuitem', { name: 'Use the no-subscription repository' })).toBeEnabled()
})

test('one switch turns regular update checks in guests on and off', async ({ page }) => {
  const getSchedules = async () => (await server.api<ScheduleList>('/api/schedules')).items
  await signIn(page, server.url, '/c/lab/updates')
  const toggle = page.getByRole('switch', { name: 'Check guests twice a day' })
  await expect(toggle).toBeEnabled()
  await expect(toggle).not.toBeChecked()

  await toggle.click()
  await expect(dialog(page)).toContainText('Runs the package manager as root')
  expect(await getSchedules()).toEqual([])
  await dialogButton(page, 'Turn on').click()
  await expect(toggle).toBeChecked()
  const [schedule] = await getSchedules()
  expect(schedule).toMatchObject({ tool: 'check_all_guests' })

  await server.request('PATCH', `/api/schedules/${schedule?.id}`, { paused: true })
  await page.reload()
  await expect(toggle).toBeEnabled()
  await expect(toggle).not.toBeChecked()
  await toggle.click()
  await expect(toggle).toBeChecked()
  expect(await getSchedules()).toMatchObject([{ id: schedule?.id, paused: false }])

  await toggle.click()
  await expect(toggle).not.toBeChecked()
  expect(await getSchedules()).toEqual([])
})
