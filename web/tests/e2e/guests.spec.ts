import { readFile } from 'node:fs/promises'
import { expect, type Page, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { proxmoxRequest } from '../support/proxmox.ts'
import { Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let home: Simulator
let server: Server

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'three-nodes')
  home = await Simulator.start('--scenario', 'homelab')
  server = await Server.start([
    { key: 'lab', name: 'Lab', simulator: lab },
    { key: 'home', name: 'Home lab', simulator: home },
  ])
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
  await home?.stop()
})

test.use({ viewport: { width: 1440, height: 900 } })

const guestTable = (page: Page) => page.getByRole('table', { name: 'Guests' })
const guestLinks = (page: Page) => guestTable(page).locator('a[data-vmid]')
const findRow = (page: Page, name: string) =>
  page.getByRole('row').filter({ has: page.getByRole('link', { name, exact: true }) })

test('the table shows at least 20 guests at 1440×900 and fits a phone', async ({ page }) => {
  const errors = collectPageErrors(page)
  await signIn(page, server.url, '/c/home/guests')
  await expect(guestLinks(page).nth(19)).toBeInViewport({ ratio: 1 })
  for (const name of [
    'Status',
    'Name',
    'ID',
    'Node',
    'CPU',
    'Memory',
    'Disk',
    'Network',
    'Uptime',
    'Last backup',
    'Tags',
  ]) {
    await expect(guestTable(page).getByRole('columnheader', { name, exact: true })).toBeInViewport()
  }
  const jellyfin = findRow(page, 'jellyfin')
  await expect(jellyfin).toContainText('192.168.10.40')
  await expect(jellyfin.getByRole('link', { name: 'Console' })).toHaveAttribute(
    'href',
    '/c/home/guest/110/console',
  )
  await checkAccessibility(page, 'guests')

  await page.setViewportSize({ width: 390, height: 844 })
  await expect(
    guestTable(page)
      .getByRole('button', { name: /^Actions for/ })
      .first(),
  ).toBeInViewport()
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
  expect(errors).toEqual([])
})

test('filter, sort order, grouping and columns survive a reload', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/guests')
  await expect(page.locator('.search-count')).toHaveText(/^7 guests, \d running, 1 template$/)

  await page.getByRole('searchbox', { name: 'Search guests' }).pressSequentially('prod')
  await page.getByRole('combobox', { name: 'Type' }).selectOption('vm')
  await guestTable(page).getByRole('button', { name: 'Name' }).click()
  await expect(guestLinks(page)).toHaveText(['db', 'web'])
  await page.getByRole('combobox', { name: 'Group by' }).selectOption('node')
  await page.getByRole('button', { name: 'Columns' }).click()
  await page.getByRole('checkbox', { name: 'Pool' }).check()

  await page.reload()
  const query = Object.fromEntries(new URL(page.url()).searchParams)
  expect(query).toEqual({ q: 'prod', type: 'vm', sort: 'name', group: 'node' })
  await expect(guestTable(page).locator('.data-table-group')).toHaveText(['pve1 1', 'pve2 1'])
  await expect(guestTable(page).getByRole('columnheader', { name: 'Pool' })).toBeVisible()
  await expect(page.locator('.search-count')).toHaveText('2 of 7 guests, 2 running')

  await page.getByRole('button', { name: 'Clear filters' }).click()
  await expect(guestLinks(page)).toHaveCount(8)
})

test('"All clusters" lists the guests of both clusters', async ({ page }) => {
  await signIn(page, server.url, '/guests')
  await expect(findRow(page, 'jellyfin')).toContainText('Home lab')
  await expect(findRow(page, 'spare')).toContainText('Lab')
})

test('the CSV export contains the filtered guests', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/guests?node=pve2&sort=name')
  await expect(guestLinks(page)).toHaveText(['cache', 'db'])
  const downloadStarted = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Export CSV' }).click()
  const download = await downloadStarted

  expect(download.suggestedFilename()).toMatch(/^guests-[\d-]+\.csv$/)
  const lines = (await readFile(await download.path(), 'utf8')).trim().split('\r\n')
  expect(lines.map((line) => line.split(',').slice(0, 6).join())).toEqual([
    'Cluster,ID,Name,Type,Status,Node',
    'lab,103,cache,CT,running,pve2',
    'lab,102,db,VM,running,pve2',
  ])
})

test('a row shows its action while it runs, and a selection offers bulk actions', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/guests')
  let releaseRequest = () => {}
  const released = new Promise<void>((resolve) => {
    releaseRequest = resolve
  })
  await page.route('**/api/tools/execute', async (route) => {
    if (!route.request().postDataJSON().dryRun) {
      await released
    }
    await route.continue()
  })
  const status = findRow(page, 'spare').locator('.guest-status')
  await expect(status).toHaveText('Stopped')
  await page.getByRole('button', { name: 'Actions for spare' }).click()
  await page.getByRole('menuitem', { name: 'Start', exact: true }).click()
  await expect(status).toHaveText('Starting…')
  releaseRequest()
  await expect(status).toHaveText('Running')

  await page.getByRole('checkbox', { name: 'Select all' }).check()
  const selection = page.getByRole('region', { name: 'Selected guests' })
  await expect(selection).toContainText('7 guests selected')
  await expect(selection).toContainText('1 template skipped')
  await expect(selection.getByRole('button', { name: /^Shut down/ })).toBeEnabled()
  await selection.getByRole('button', { name: 'Clear selection' }).click()
  await expect(selection).toHaveCount(0)
})

test.describe('guest page', () => {
  test('shows the summary, and each tab at its URL', async ({ page }) => {
    const errors = collectPageErrors(page)
    await proxmoxRequest(lab, 'PUT', '/nodes/pve2/qemu/102/config', {
      cores: '6',
      description: '<b>Primary</b>',
    })
    await signIn(page, server.url, '/c/lab/guest/102')
    const region = (name: string) => page.getByRole('region', { name, exact: true })
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('db (102)')
    await expect(region('IP addresses and file systems')).toContainText('10.0.0.102')
    await expect(region('Notes')).toContainText('<b>Primary</b>')
    await expect(region('Details')).toContainText(/Last backup.* ago/)
    await expect(page.getByRole('link', { name: 'Open in Proxmox' })).toHaveAttribute('href', /^https:.*102/)

    await page.getByRole('link', { name: '1 pending change' }).click()
    await expect(page).toHaveURL(`${server.url}/c/lab/guest/102/config`)
    await expect(region('Hardware')).toContainText(/Memory\s*8\.0 GiB/)
    await expect(region('Hardware')).toContainText(/CPU cores\s*4\s*Pending 6/)
    await checkAccessibility(page, 'guest hardware')

    await page.goto(`${server.url}/c/lab/guest/102/snapshots`)
    await expect(region('Snapshots')).toContainText('before-upgrade')
    await page.goto(`${server.url}/c/lab/guest/102/backups`)
    await expect(region('Backups').getByRole('row').nth(1)).toContainText('nfs')
    await page.goto(`${server.url}/c/lab/guest/102/tasks`)
    await expect(region('Tasks')).toBeVisible()
    expect(errors).toEqual([])
  })

  test('explains an unknown ID', async ({ page }) => {
    await signIn(page, server.url, '/c/lab/guest/4711')
    await expect(page.getByText('Lab has no guest with ID 4711.')).toBeVisible()
  })
})

test('the Backups page lists guests without a backup first and backs one up', async ({ page }) => {
  test.slow()
  await signIn(page, server.url, '/c/lab/guests?backup=none')
  await expect(guestLinks(page)).toHaveText(['cache', 'ci', 'spare', 'files'])

  await page.goto(`${server.url}/c/lab/backups`)
  const statuses = page.getByRole('table', { name: 'Backups' }).locator('tbody td:first-child')
  await expect(statuses).toHaveText([...Array(4).fill('No backup'), ...Array(3).fill('Backed up')])
  await checkAccessibility(page, 'backups')

  const row = findRow(page, 'cache (103)')
  await row.getByRole('button', { name: 'Back up now' }).click()
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Back up/ })
    .click()
  await expect(row).toContainText('Backed up', { timeout: 90_000 })
})
