import { createHash, randomBytes } from 'node:crypto'
import { expect, type Page, test } from '@playwright/test'
import { expectActionResult } from '../support/actionResults.ts'
import { FastClock } from '../support/clock.ts'
import { checkAccessibility, signIn } from '../support/pageHelpers.ts'
import { proxmoxRequest } from '../support/proxmox.ts'
import { Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  const clock = new FastClock()
  lab = await Simulator.start('--scenario', 'homelab', ...clock.flags)
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], clock.settings)
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

const dialog = (page: Page) => page.getByRole('dialog').last()
const field = (page: Page, label: string) => dialog(page).getByLabel(label, { exact: true })
const button = (page: Page, name: string) => dialog(page).getByRole('button', { name, exact: true })
const plan = (page: Page) => dialog(page).getByRole('region', { name: 'Plan' })

const readConfig = (vmid: number) =>
  proxmoxRequest<Record<string, unknown>>(lab, 'GET', `/nodes/atlas/qemu/${vmid}/config`)

const listIsos = () =>
  proxmoxRequest<{ volid: string; size: number }[]>(
    lab,
    'GET',
    '/nodes/atlas/storage/local/content?content=iso',
  )

const createFile = (name: string, size: number) => ({
  name,
  mimeType: 'application/octet-stream',
  buffer: randomBytes(size),
})

async function openCreateVm(page: Page, name: string, vmid: number): Promise<void> {
  await signIn(page, server.url, '/c/lab/node/atlas/guests')
  await page.getByRole('button', { name: 'Create VM…' }).click()
  await field(page, 'Name').fill(name)
  await field(page, 'ID').fill(String(vmid))
}

test('create a Windows 11 VM and eject its ISO', async ({ page }) => {
  await openCreateVm(page, 'desk', 950)
  await field(page, 'Image').selectOption('local:iso/debian-13.2.0-amd64-netinst.iso')
  await expect(field(page, 'Operating system')).toHaveValue('l26')
  await field(page, 'Image').selectOption('nas:iso/Win11_25H2_English_x64.iso')
  await expect(field(page, 'Operating system')).toHaveValue('win11')
  await expect(field(page, 'Memory (GiB)')).toHaveValue('4')
  await field(page, 'Operating system').selectOption('l26')
  await expect(plan(page)).toContainText('cannot be installed without UEFI and a TPM')
  await field(page, 'Operating system').selectOption('win11')
  await expect(plan(page)).toContainText('UEFI with Secure Boot, TPM 2.0')
  await checkAccessibility(page, 'Create VM for Windows 11')
  await button(page, 'Create VM').click()
  await expectActionResult(page, 'Created VM desk')
  expect(await readConfig(950)).toMatchObject({
    ostype: 'win11',
    bios: 'ovmf',
    machine: expect.stringContaining('q35'),
    efidisk0: expect.stringContaining('pre-enrolled-keys=1'),
    tpmstate0: expect.stringContaining('version=v2.0'),
    scsi0: expect.stringContaining('size=64G'),
    ide0: expect.stringContaining('virtio-win'),
    ide2: expect.stringContaining('Win11'),
  })

  await page.goto(`${server.url}/c/lab/guest/950/config`)
  await page.getByRole('button', { name: /^Eject.*ide2/ }).click()
  await button(page, 'Eject ISO').click()
  await expect
    .poll(() => readConfig(950))
    .toMatchObject({ ide2: 'none,media=cdrom', ide0: expect.stringContaining('virtio-win') })
})

test('an ISO is uploaded from the storage page, and is not replaced', async ({ page }) => {
  const file = createFile('rescue disk (1).iso', 3_000_000)
  await signIn(page, server.url, '/c/lab/storage/atlas/local')
  await page.getByRole('button', { name: 'Upload ISO…' }).click()
  await field(page, 'File').setInputFiles(file)
  await expect(field(page, 'Save as')).toHaveValue('rescue_disk_1_.iso')
  await field(page, 'Checksum (optional)').fill(createHash('sha256').update(file.buffer).digest('hex'))
  await expect(plan(page)).toContainText('uploaded and verified')
  await checkAccessibility(page, 'the upload dialog')
  await button(page, 'Upload').click()
  await expectActionResult(page, 'Uploaded rescue_disk_1_.iso to local')
  await expect(page.getByRole('table', { name: 'Volumes' })).toContainText('rescue_disk_1_.iso')
  expect(await listIsos()).toContainEqual(
    expect.objectContaining({ volid: 'local:iso/rescue_disk_1_.iso', size: 3_000_000 }),
  )

  await page.getByRole('button', { name: 'Upload ISO…' }).click()
  await field(page, 'File').setInputFiles(file)
  await expect(dialog(page)).toContainText('already has rescue_disk_1_.iso')
  await expect(button(page, 'Upload')).toBeDisabled()
})

test('Create VM shows the progress of an upload, cancels it, and selects a finished one', async ({
  page,
}) => {
  const upload = async (name: string, size: number) => {
    await button(page, 'Upload ISO…').click()
    await field(page, 'File').setInputFiles(createFile(name, size))
    await button(page, 'Upload').click()
  }
  const network = await page.context().newCDPSession(page)
  const throttle = (uploadThroughput: number) =>
    network.send('Network.emulateNetworkConditions', {
      offline: false,
      latency: 0,
      downloadThroughput: -1,
      uploadThroughput,
    })
  await openCreateVm(page, 'router', 951)
  await network.send('Network.enable')
  await throttle(300_000)
  await upload('slow.iso', 20_000_000)
  await expect(dialog(page).getByRole('progressbar', { name: 'Upload progress' })).toHaveAttribute(
    'value',
    /^0\.\d/,
  )
  await expect(button(page, 'Create VM')).toBeDisabled()
  await button(page, 'Cancel upload').click()
  await expect(button(page, 'Upload ISO…')).toBeEnabled()
  expect(JSON.stringify(await listIsos())).not.toContain('slow.iso')

  await throttle(-1)
  await upload('OPNsense-25.1-dvd-amd64.iso', 100_000)
  await expect(field(page, 'Image')).toHaveValue('local:iso/OPNsense-25.1-dvd-amd64.iso')
  await expect(field(page, 'Operating system')).toHaveValue('other')
  await expect(field(page, 'Name')).toHaveValue('router')
})

test('a stopped VM is converted to a template after a warning', async ({ page }) => {
  await proxmoxRequest(lab, 'POST', '/nodes/atlas/qemu', { vmid: '952', name: 'golden' })
  await expect.poll(() => readConfig(952)).not.toHaveProperty('lock')
  await signIn(page, server.url, '/c/lab/guest/952')
  await expect(page.getByRole('heading', { name: 'golden' })).toBeVisible()
  await page.getByRole('button', { name: 'More actions' }).click()
  await page.getByRole('menuitem', { name: 'Convert to template…' }).click()
  await expect(dialog(page)).toContainText('This cannot be undone.')
  await button(page, 'Convert to template').click()
  await expectActionResult(page, 'Converted golden (952) to a template')
  expect((await readConfig(952)).template).toBe(1)
})
