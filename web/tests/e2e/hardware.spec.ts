import { expect, type Page, test } from '@playwright/test'
import { expectActionResult } from '../support/actionResults.ts'
import { FastClock } from '../support/clock.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { proxmoxRequest } from '../support/proxmox.ts'
import { Server, Simulator } from '../support/stack.ts'

const ISO = 'local:iso/debian-13.2.0-amd64-netinst.iso'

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

const dialog = (page: Page) => page.getByRole('dialog').last()
const dialogButton = (page: Page, name: string) => dialog(page).getByRole('button', { name, exact: true })
const field = (page: Page, label: string) => dialog(page).getByLabel(label, { exact: true })
const plan = (page: Page) => dialog(page).getByRole('region', { name: 'Plan' })
const hardware = (page: Page) => page.getByRole('region', { name: 'Hardware', exact: true })
const showSection = (page: Page, name: string) =>
  dialog(page).getByRole('radio', { name, exact: true }).check()
const readConfig = (path: string) =>
  proxmoxRequest<Record<string, string>>(lab, 'GET', `/nodes/${path}/config`)

test('move a disk and migrate', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await proxmoxRequest(lab, 'PUT', '/nodes/pve3/qemu/105/config', { scsi1: 'nfs:1' })
  await signIn(page, server.url, '/c/lab/guest/105/config')
  await page.getByRole('button', { name: 'Move Hard disk (scsi1)' }).click()
  await field(page, 'Target storage').selectOption('local-lvm')
  await field(page, 'Delete source').check()
  await expect(plan(page)).toContainText('The source on nfs is deleted')
  await checkAccessibility(page, 'the form that moves a disk')
  await dialogButton(page, 'Move disk').click()
  await expectActionResult(page, 'Moved scsi1 of spare (105)')
  await expect(hardware(page)).toContainText('1.0 GiB on local-lvm')

  await page.getByRole('button', { name: 'Migrate…' }).click()
  await dialog(page).getByRole('radio', { name: 'pve1' }).check()
  await field(page, 'Target storage').selectOption('tank')
  await expect(field(page, 'Target storage')).toHaveAccessibleDescription(
    /ZFS exchanges volumes only with ZFS/,
  )
  await field(page, 'Target storage').selectOption('nfs')
  await expect(plan(page)).toContainText('local-lvm → nfs')
  await checkAccessibility(page, 'a migration with a target storage')
  await dialogButton(page, 'Migrate').click()
  await expectActionResult(page, 'Migrated spare (105) to pve1')
  expect(await readConfig('pve1/qemu/105')).toMatchObject({
    scsi0: expect.stringMatching(/^nfs:/),
    scsi1: expect.stringMatching(/^nfs:/),
  })
  expect(pageErrors).toEqual([])
})

test('an ISO is ejected from one of two drives, and a pending change is reverted', async ({ page }) => {
  const drive = `${ISO},media=cdrom`
  await proxmoxRequest(lab, 'PUT', '/nodes/pve3/qemu/104/config', { ide0: drive, ide2: drive })
  await signIn(page, server.url, '/c/lab/guest/104/config')
  await page.getByRole('button', { name: 'Eject CD/DVD drive (ide2)' }).click()
  await dialogButton(page, 'Eject ISO').click()
  await expect(page.getByRole('button', { name: 'Insert CD/DVD drive (ide2)' })).toBeVisible()
  expect(await readConfig('pve3/qemu/104')).toMatchObject({ ide0: drive, ide2: 'none,media=cdrom' })

  await page.getByRole('button', { name: 'Edit CPU type' }).click()
  await field(page, 'CPU type').selectOption('host')
  await showSection(page, 'Boot order')
  await dialog(page).getByRole('checkbox', { name: /^ide0/ }).check()
  await dialogButton(page, 'Move ide0 up').click()
  await expect(plan(page)).toContainText('scsi0, ide0, net0')
  await checkAccessibility(page, 'the boot order')
  await dialogButton(page, 'Save').click()
  await expect(field(page, 'CPU type')).toHaveValue('host')
  await expectActionResult(page, 'Changed the boot order')
  await dialogButton(page, 'Save').click()
  await expect(hardware(page)).toContainText('Pending host')
  await checkAccessibility(page, 'the Hardware tab')

  await page.getByRole('button', { name: 'Revert CPU type' }).click()
  await dialogButton(page, 'Revert change').click()
  await expect(hardware(page)).not.toContainText('Pending host')
  expect(await readConfig('pve3/qemu/104')).toMatchObject({
    cpu: 'x86-64-v2-AES',
    boot: 'order=scsi0;ide0;net0',
  })
})

test('a bind mount shows the command for root@pam on a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await signIn(page, server.url, '/c/lab/guest/106/config')
  await expect(hardware(page)).toContainText('Root disk')
  await page.getByRole('button', { name: 'Add hardware' }).click()
  await page.getByRole('menuitem', { name: 'Bind mount or device…' }).click()
  await field(page, 'Path on the node').fill("/srv/Bob's films")
  await field(page, 'Mount path').fill('/films')
  await expect(plan(page)).toContainText('only root@pam may add or change a bind mount')
  await expect(plan(page).locator('pre')).toHaveText(
    "pct set 106 --mp0 '/srv/Bob'\\''s films,mp=/films,replicate=0'",
  )
  await expect(dialogButton(page, 'Copy')).toBeVisible()
  await expect(dialogButton(page, 'Add device')).toBeDisabled()
  await checkAccessibility(page, 'a root-only change')
})

test('a recommendation is fixed with its button', async ({ page }) => {
  await proxmoxRequest(lab, 'PUT', '/nodes/pve2/lxc/103/config', { onboot: '0' })
  await proxmoxRequest(lab, 'PUT', '/nodes/pve1/lxc/101/config', { onboot: '0' })
  await signIn(page, server.url, '/c/lab/problems')
  const panel = page.getByRole('region', { name: 'Recommendations' })
  const recommendation = panel.locator('.recommendation').filter({ hasText: 'not started at boot' })
  const fix = recommendation.getByRole('button', { name: 'Enable Start at boot for cache (103)' })
  await expect(async () => {
    await server.request('POST', '/api/findings/round')
    const { items } = await server.api<{ items: unknown[] }>('/api/findings')
    expect(JSON.stringify(items)).toContain('Enable Start at boot for cache (103)')
  }).toPass({ timeout: 60_000, intervals: [3_000] })
  await panel.getByRole('button', { name: /^Show all/ }).click()
  await recommendation.locator('.recommendation-title').click()
  await fix.click()
  await expect(dialog(page)).toContainText('no → yes')
  await dialog(page).locator('.dialog-actions').getByRole('button').last().click()
  await expect.poll(async () => Number((await readConfig('pve2/lxc/103')).onboot)).toBe(1)
})
