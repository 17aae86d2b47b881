import { expect, type Page, test } from '@playwright/test'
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

const table = (page: Page, name: string) => page.getByRole('table', { name, exact: true })

const openTab = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Node sections' }).getByRole('link', { name }).click()

test('the node tabs show guests, disks, ZFS, network and services, and no Ceph', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/c/lab/nodes')
  await expect(table(page, 'Nodes').getByRole('rowheader')).toHaveText(['pve1', 'pve2', 'pve3'])
  await table(page, 'Nodes').getByRole('link', { name: 'pve1' }).click()
  await expect(table(page, 'Storage')).toContainText('tank')

  await openTab(page, 'Guests')
  await expect(table(page, 'Guests').getByRole('link', { name: 'dns', exact: true })).toBeVisible()
  await expect(table(page, 'Guests').getByRole('link', { name: 'db', exact: true })).toHaveCount(0)

  await openTab(page, 'Disks')
  const ssd = table(page, 'Disks').getByRole('row').filter({ hasText: '/dev/nvme0n1' })
  await expect(ssd).toContainText('Passed')
  await expect(ssd.getByRole('img', { name: 'Wear of /dev/nvme0n1: 5.0%' })).toBeVisible()
  await checkAccessibility(page, 'the disks of a node')

  await openTab(page, 'ZFS')
  await expect(page.getByRole('region', { name: 'tank' })).toContainText('Online')
  await expect(page.getByRole('link', { name: 'Ceph' })).toHaveCount(0)
  await openTab(page, 'Network')
  await expect(table(page, 'Network interfaces')).toContainText('10.0.0.11')
  await openTab(page, 'Services')
  await expect(table(page, 'Services').getByRole('row').filter({ hasText: 'pveproxy' })).toContainText(
    'Running',
  )

  await page.goto(`${server.url}/c/lab/node/pve2/zfs`)
  await expect(page.getByText('No ZFS pools')).toBeVisible()
  expect(pageErrors).toEqual([])
})

test('on a phone, the figures of a node come before its buttons', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await signIn(page, server.url, '/c/lab/node/pve1')
  const usage = await page.getByRole('region', { name: 'Usage', exact: true }).boundingBox()
  const firstButton = await page.getByRole('button', { name: 'Terminal on pve1' }).boundingBox()
  expect(usage?.y).toBeLessThan(firstButton?.y ?? 0)
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
})

test('the storage pages show availability and content, and open dialogs', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/c/lab/storage')
  await expect(page.getByRole('region', { name: 'Shared by 3 nodes' })).toContainText('NFS share')
  const tank = page.getByRole('region', { name: 'pve1' }).getByRole('listitem').filter({ hasText: 'tank' })
  await expect(tank.getByRole('img', { name: /^\d+ disks?$/ })).toBeVisible()
  await checkAccessibility(page, 'the storage layout')
  await page.getByRole('radio', { name: 'Table' }).click()
  await expect(table(page, 'Storage')).toContainText('Shared, 3 nodes')
  await table(page, 'Storage').getByRole('link', { name: 'nfs', exact: true }).click()
  await expect(page.getByRole('list', { name: 'Availability per node' }).getByRole('listitem')).toHaveText([
    'pve1 Available',
    'pve2 Available',
    'pve3 Available',
  ])
  await page.getByLabel('Content type').selectOption('backup')
  await checkAccessibility(page, 'the content of a storage')
  await table(page, 'Volumes').getByRole('button', { name: 'Restore…' }).first().click()
  await expect(page.getByRole('dialog', { name: /^Restore/ })).toBeVisible()

  await page.goto(`${server.url}/c/lab/storage/pve1/tank`)
  await expect(page.getByRole('region', { name: 'Pool', exact: true })).toContainText('Online')

  await page.goto(`${server.url}/c/lab/storage/pve1/local`)
  await expect(table(page, 'Volumes')).toContainText('debian-13.2.0-amd64-netinst.iso')
  await table(page, 'Volumes').getByRole('button', { name: 'Create container…' }).click()
  await expect(page.getByRole('dialog', { name: /^Create container/ })).toBeVisible()
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'Download template or ISO…' }).click()
  await expect(page.getByRole('dialog', { name: /^Download/ })).toBeVisible()
  expect(pageErrors).toEqual([])
})
