import { expect, test } from '@playwright/test'
import { FastClock } from '../support/clock.ts'
import { collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { getClusterResources, proxmoxRequest } from '../support/proxmox.ts'
import { Server, Simulator } from '../support/stack.ts'

const TASK = { timeout: 60_000 }
const template = 'local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst'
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

async function runTask(method: 'POST' | 'DELETE', path: string, form: Record<string, string> = {}) {
  const upid = await proxmoxRequest<string>(lab, method, `/nodes/pve3${path}`, form)
  const status = `/nodes/pve3/tasks/${encodeURIComponent(upid)}/status`
  await expect
    .poll(async () => (await proxmoxRequest<{ exitstatus?: string }>(lab, 'GET', status)).exitstatus, TASK)
    .toBe('OK')
}

for (const { name, vmid, type, settings } of [
  { name: 'spare', vmid: 105, type: 'qemu', settings: { name: 'later' } },
  {
    name: 'files',
    vmid: 106,
    type: 'lxc',
    settings: { hostname: 'later', ostemplate: template, rootfs: 'local-lvm:1', unprivileged: '1' },
  },
]) {
  test(`a new guest with the ID of ${name} starts empty, and ${name} can be restored`, async ({ page }) => {
    const pageErrors = collectPageErrors(page)
    const main = page.getByRole('main')
    const dialog = page.getByRole('dialog')
    await runTask('POST', '/vzdump', { vmid: `${vmid}`, storage: 'nfs' })
    await signIn(page, server.url, `/c/lab/guest/${vmid}/tasks`)
    await expect(main).toContainText('Backup', TASK)

    await runTask('DELETE', `/${type}/${vmid}`)
    await runTask('POST', `/${type}`, { vmid: `${vmid}`, ...settings })

    await expect(page.getByRole('heading', { name: /later/ })).toBeVisible(TASK)
    await expect(
      main.getByRole('row').or(main.getByRole('listitem')).filter({ hasText: 'Creat' }),
    ).toHaveCount(1)
    await expect(
      main.getByRole('row').or(main.getByRole('listitem')).filter({ hasText: 'Backup' }),
    ).toHaveCount(0)
    await page.goto(`${server.url}/c/lab/guest/${vmid}/backups`)
    await expect(main).toContainText('The backups with its ID are of an earlier guest.', TASK)

    await page.goto(`${server.url}/backups`)
    await expect(main.getByRole('row').filter({ hasText: `later (${vmid})` })).toContainText('No backup')
    await page.getByRole('button', { name: 'Restore guests…' }).click()
    await expect(dialog).toContainText(`${name} (${vmid})`)
    await expect(dialog).toContainText(`The ID ${vmid} is in use`)
    await dialog.getByRole('button', { name: 'Restore these guests' }).click()
    await expect(dialog.getByRole('heading', { name: /Restore 1 guest/ })).toBeVisible()
    await dialog.getByRole('button', { name: 'Restore guests', exact: true }).click()

    await expect
      .poll(async () => (await getClusterResources(lab)).find((guest) => guest.name === name)?.vmid, TASK)
      .toBeGreaterThan(106)
    expect(pageErrors).toEqual([])
  })
}
