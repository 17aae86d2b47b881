import { expect, type Locator, type Page, test } from '@playwright/test'
import { expectActionResult } from '../support/actionResults.ts'
import { FastClock } from '../support/clock.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { getClusterResources, proxmoxRequest } from '../support/proxmox.ts'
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

const dialog = (page: Page) => page.getByRole('dialog').last()
const field = (page: Page, label: string) => dialog(page).getByLabel(label, { exact: true })
const dialogButton = (page: Page, name: string) => dialog(page).getByRole('button', { name, exact: true })
const plan = (page: Page) => dialog(page).getByRole('region', { name: 'Plan' })
const findGuest = async (name: string) =>
  (await getClusterResources(lab)).find((guest) => guest.name === name)

/** Reads a resource below a guest from the simulator itself. */
async function readGuest<T = Record<string, unknown>>(name: string, resource = 'config'): Promise<T> {
  const guest = await findGuest(name)
  return proxmoxRequest<T>(lab, 'GET', `/nodes/${guest?.node}/${guest?.type}/${guest?.vmid}/${resource}`)
}

const getSnapshotNames = async (name: string) =>
  (await readGuest<{ name: string }[]>(name, 'snapshot')).map((snapshot) => snapshot.name)

async function openGuestAction(page: Page, name: string, action: string): Promise<void> {
  await page.getByRole('button', { name: `Actions for ${name}`, exact: true }).click()
  await page.getByRole('menuitem', { name: action }).click()
}

async function submitAndWait(page: Page, label: string, doneTitle: string): Promise<void> {
  await dialogButton(page, label).click()
  await expectActionResult(page, doneTitle, TASK)
}

/** Runs a task from the overview, and returns the number of mouse presses that the page received. */
async function countClicks(page: Page, task: () => Promise<void>): Promise<number> {
  await page.goto(`${server.url}/c/lab`)
  await expect(page.getByTestId('health')).toBeVisible()
  const counter = await page.evaluateHandle(() => {
    const state = { clicks: 0 }
    addEventListener('pointerdown', () => state.clicks++, true)
    return state
  })
  await task()
  return counter.evaluate(({ clicks }) => clicks)
}

test('common tasks take few clicks from the overview', { tag: '@journey' }, async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/c/lab')
  const openGuests = () =>
    page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Guests' }).click()
  const table = page.getByRole('main').getByRole('table').first()
  const row = (name: string): Locator =>
    table.getByRole('row').filter({ has: page.getByRole('link', { name, exact: true }) })
  const guests = (await getClusterResources(lab)).filter(({ vmid, template }) => vmid && !template)

  const load = await countClicks(page, async () => {
    await openGuests()
    for (const { name = '', status } of guests) {
      await expect(row(name)).toContainText(status === 'running' ? /%/ : /Stopped/)
    }
  })

  const withoutBackup = await countClicks(page, async () => {
    const backups = await proxmoxRequest<{ vmid?: number }[]>(
      lab,
      'GET',
      '/nodes/pve1/storage/nfs/content?content=backup',
    )
    const unprotected = guests.filter((guest) => !backups.some(({ vmid }) => vmid === guest.vmid))
    expect(unprotected).not.toEqual([])
    await page.getByRole('link', { name: `${unprotected.length} guests without a backup` }).click()
    for (const guest of guests) {
      await expect(row(guest.name ?? '')).toHaveCount(unprotected.includes(guest) ? 1 : 0)
    }
  })

  const migrate = await countClicks(page, async () => {
    await openGuests()
    await openGuestAction(page, 'files', 'Migrate…')
    const target = await dialog(page).getByRole('radio', { checked: true }).getAttribute('aria-label')
    expect(target).not.toBe((await findGuest('files'))?.node)
    await dialogButton(page, 'Migrate').click()
    await expect.poll(async () => (await findGuest('files'))?.node, TASK).toBe(target)
  })

  const memory = await countClicks(page, async () => {
    await openGuests()
    await openGuestAction(page, 'spare', 'Edit…')
    await expect(field(page, 'Memory (GiB)')).toBeFocused()
    await page.keyboard.type('3')
    await expect(plan(page)).toContainText('the previous values')
    await dialogButton(page, 'Save').click()
    await expect.poll(async () => Number((await readGuest('spare')).memory), TASK).toBe(3_072)
  })

  const create = await countClicks(page, async () => {
    await openGuests()
    await page.getByRole('button', { name: 'Create container…' }).click()
    await expect(field(page, 'Name')).toBeFocused()
    await page.keyboard.type('wiki')
    await page.keyboard.press('Tab')
    await page.keyboard.type('throwaway-password')
    await expect(field(page, 'Template')).toHaveValue(/debian-13-standard/)
    await dialogButton(page, 'Create container').click()
    await expect.poll(() => findGuest('wiki'), TASK).toMatchObject({ type: 'lxc', status: 'running' })
  })

  expect({ load, withoutBackup, migrate, memory, create }).toEqual({
    load: 1,
    withoutBackup: 1,
    migrate: 4,
    memory: 4,
    create: 3,
  })
  expect(pageErrors).toEqual([])
})

test('bad input is reported at its field and changes nothing', async ({ page }) => {
  const before = await readGuest('spare')
  await signIn(page, server.url, '/c/lab/guests')
  await openGuestAction(page, 'spare', 'Edit…')
  await field(page, 'Memory (GiB)').fill('lots')
  await expect(field(page, 'Memory (GiB)')).toHaveAccessibleDescription(/Enter a size/)
  await expect(dialogButton(page, 'Save')).toBeDisabled()
  await checkAccessibility(page, 'an invalid field')
  await field(page, 'Memory (GiB)').press('Enter')
  await dialogButton(page, 'Cancel').click()

  await openGuestAction(page, 'spare', 'Clone…')
  await field(page, 'ID').fill('100')
  await expect(field(page, 'ID')).toHaveAccessibleDescription(/100/)
  await expect(field(page, 'ID')).toHaveAttribute('aria-invalid', 'true')
  await expect(dialogButton(page, 'Clone')).toBeDisabled()
  await dialogButton(page, 'Cancel').click()

  await page.getByRole('button', { name: 'Create container…' }).click()
  await field(page, 'Name').fill('not a name')
  await field(page, 'Root password').fill('abc')
  await field(page, 'IPv4').selectOption('static')
  await field(page, 'IP address (CIDR)').fill('10.0.0.300/24')
  await expect(dialog(page).locator('[aria-invalid="true"]')).toHaveCount(3)
  await expect(dialogButton(page, 'Create container')).toBeDisabled()
  await checkAccessibility(page, 'the create container dialog')
  expect(await readGuest('spare')).toEqual(before)
})

test('a disk is resized without a snapshot, and a VLAN is set', async ({ page }) => {
  const snapshotsBefore = await getSnapshotNames('spare')
  await signIn(page, server.url, '/c/lab/guests')
  await openGuestAction(page, 'spare', 'Resize disk…')
  await field(page, 'Space to add (GiB)').fill('4')
  await submitAndWait(page, 'Resize disk', 'Resized')
  expect((await readGuest('spare')).scsi0).toContain('size=24G')
  expect(await getSnapshotNames('spare')).toEqual(snapshotsBefore)

  await openGuestAction(page, 'spare', 'Edit…')
  await dialog(page).getByRole('radio', { name: 'Network', exact: true }).check()
  await field(page, 'VLAN tag').fill('20')
  await checkAccessibility(page, 'the network dialog')
  await submitAndWait(page, 'Save', 'Changed net0')
  expect((await readGuest('spare')).net0).toContain('tag=20')
})

test('a guest is snapshotted, rolled back and cloned', async ({ page }) => {
  const { cores } = await readGuest('spare')
  await signIn(page, server.url, '/c/lab/guests')
  await openGuestAction(page, 'spare', 'Take snapshot…')
  await field(page, 'Name').fill('checkpoint')
  await submitAndWait(page, 'Take snapshot', 'Took snapshot checkpoint')
  await proxmoxRequest(lab, 'PUT', '/nodes/pve3/qemu/105/config', { cores: '7' })

  await openGuestAction(page, 'spare', 'Roll back…')
  await dialog(page).getByRole('radio', { name: 'checkpoint' }).check()
  await submitAndWait(page, 'Roll back', 'Rolled back')
  expect((await readGuest('spare')).cores).toBe(cores)

  await openGuestAction(page, 'spare', 'Clone…')
  await submitAndWait(page, 'Clone', 'Cloned')
  await expect.poll(() => findGuest('spare-clone')).toMatchObject({ type: 'qemu', node: 'pve3' })
})

test('a guest is backed up and restored under a new ID', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/guests')
  await openGuestAction(page, 'cache', 'Back up…')
  await field(page, 'Storage').selectOption('local')
  await submitAndWait(page, 'Back up now', 'Backed up')

  await openGuestAction(page, 'cache', 'Restore…')
  await field(page, 'ID').fill('503')
  await submitAndWait(page, 'Restore', 'Restored')
  expect(await proxmoxRequest(lab, 'GET', '/nodes/pve2/lxc/503/config')).toMatchObject({
    hostname: 'cache-copy',
  })
})

test('a template is downloaded from the create dialog, which keeps its values', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/guests')
  await page.getByRole('button', { name: 'Create container…' }).click()
  await field(page, 'Name').fill('kept')
  await dialogButton(page, 'Download template…').click()
  await field(page, 'Type').selectOption('iso')
  await field(page, 'URL').fill('not a URL')
  await expect(field(page, 'URL')).toHaveAccessibleDescription(/Enter a URL/)

  await field(page, 'Type').selectOption('vztmpl')
  const option = field(page, 'Template')
    .locator('option:enabled', { hasNotText: 'debian-13-standard' })
    .first()
  const template = (await option.getAttribute('value')) ?? ''
  await field(page, 'Template').selectOption(template)
  await submitAndWait(page, 'Download', 'Downloaded')
  await expect(field(page, 'Template')).toContainText(template)
  await expect(field(page, 'Name')).toHaveValue('kept')
})

test('VMs are created from an ISO image and from a template', async ({ page }) => {
  await proxmoxRequest(lab, 'PUT', '/nodes/pve1/qemu/900/config', { ide2: 'nfs:cloudinit' })
  await signIn(page, server.url, '/c/lab/guests')
  await page.getByRole('button', { name: 'Create VM…' }).click()
  await field(page, 'Name').fill('installer')
  await field(page, 'Bridge').selectOption('guestnet')
  await checkAccessibility(page, 'the create VM dialog')
  await submitAndWait(page, 'Create VM', 'Created VM installer')
  await expect.poll(() => findGuest('installer')).toMatchObject({ status: 'running' })
  expect((await readGuest('installer')).net0).toContain('bridge=guestnet')

  await page.getByRole('button', { name: 'Create VM…' }).click()
  await dialog(page).getByRole('radio', { name: 'VM template', exact: true }).check()
  await field(page, 'Name').fill('worker')
  await field(page, 'Cloud-init user').fill('ops')
  await field(page, 'IPv4').selectOption('static')
  await field(page, 'IP address (CIDR)').fill('10.0.0.50/24')
  await submitAndWait(page, 'Create VM', 'Created VM worker')
  await expect.poll(() => findGuest('worker')).toBeDefined()
  expect(await readGuest('worker')).toMatchObject({ ciuser: 'ops', ipconfig0: 'ip=10.0.0.50/24' })
})

// Last, because it moves guests that the other tests use.
test('maintenance needs the passphrase, and a node’s guests migrate to the selected node', async ({
  page,
}) => {
  await signIn(page, server.url, '/c/lab/node/pve3')
  await page.getByRole('button', { name: 'Update and reboot…' }).click()
  // This server has no approval passphrase.
  await expect(plan(page).getByRole('alert')).toContainText('No approval passphrase is set.')
  await expect(dialogButton(page, 'Update and reboot pve3')).toBeDisabled()
  await dialogButton(page, 'Cancel').click()

  await page.getByRole('button', { name: 'Migrate all guests…' }).click()
  await dialog(page).getByRole('checkbox', { name: /^pve2/ }).uncheck()
  await checkAccessibility(page, 'the migrate all guests dialog')
  await dialogButton(page, 'Migrate guests').click()
  // This guest has 48 GiB to transfer.
  await expect.poll(async () => (await findGuest('ci'))?.node, { timeout: 200_000 }).toBe('pve1')
})
