import { expect, test } from '@playwright/test'
import { expectActionResult } from '../support/actionResults.ts'
import { FastClock } from '../support/clock.ts'
import { signIn } from '../support/pageHelpers.ts'
import { getClusterResources, proxmoxRequest } from '../support/proxmox.ts'
import { Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  const clock = new FastClock()
  lab = await Simulator.start('--scenario', 'homelab', ...clock.flags)
  // The simulator never requests a URL, and an allowlisted host is not resolved.
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], {
    ...clock.settings,
    Jarvis__Egress__Internal__0: 'mirror.example:443',
  })
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

test('a VM is created from a downloaded cloud image and gets a second disk', async ({ page }) => {
  const dialog = page.getByRole('dialog').last()
  const field = (label: string) => dialog.getByLabel(label, { exact: true })
  const submit = async (label: string, result: string) => {
    await dialog.getByRole('button', { name: label, exact: true }).click()
    await expectActionResult(page, result)
  }
  const readConfig = async () => {
    const guest = (await getClusterResources(lab)).find(({ name }) => name === 'cloudy')
    return proxmoxRequest<Record<string, unknown>>(
      lab,
      'GET',
      `/nodes/${guest?.node}/qemu/${guest?.vmid}/config`,
    )
  }

  await signIn(page, server.url, '/c/lab/guests')
  await page.getByRole('button', { name: 'Create VM…' }).click()
  await dialog.getByRole('radio', { name: 'Cloud image', exact: true }).check()
  await field('Name').fill('cloudy')
  await dialog.getByRole('button', { name: 'Download image…' }).click()
  await field('URL').fill('https://mirror.example/server.qcow2')
  await submit('Download', 'Downloaded')

  await field('Image').selectOption('local:import/server.qcow2')
  await field('Cloud-init user').fill('ops')
  await submit('Create VM', 'Created VM cloudy')
  expect(await readConfig()).toMatchObject({ ciuser: 'ops', ipconfig0: 'ip=dhcp' })

  await page.locator('.search-input').fill('cloudy')
  await page.getByRole('button', { name: 'Actions for cloudy', exact: true }).click()
  await page.getByRole('menuitem', { name: 'Resize disk…' }).click()
  await dialog.getByRole('radio', { name: 'New disk' }).check()
  await field('Size (GiB)').fill('5')
  await submit('Add disk', 'Added')
  expect((await readConfig()).scsi1).toContain('size=5G')
})
