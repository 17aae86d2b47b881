import { expect, test } from '@playwright/test'
import { expectActionResult } from '../support/actionResults.ts'
import { FastClock } from '../support/clock.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { getClusterResources } from '../support/proxmox.ts'
import { sendApiRequest } from '../support/send.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

const passphrase = 'correct horse'
let lab: Simulator
let server: Server

test.beforeAll(async () => {
  const clock = new FastClock()
  lab = await Simulator.start('--scenario', 'three-nodes', ...clock.flags)
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], clock.settings)
  await sendApiRequest(server, 'PUT', '/api/keyword', { password: admin.password, keyword: passphrase })
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

const TASK = { timeout: 60_000 }
const listVmids = async () => (await getClusterResources(lab)).map(({ vmid }) => vmid)

for (const { name, vmid, viewport } of [
  { name: 'spare', vmid: 105, viewport: { width: 1440, height: 900 } },
  { name: 'files', vmid: 106, viewport: { width: 390, height: 844 } },
]) {
  test(`a user deletes ${name} and restores it at ${viewport.width} px`, async ({ page }) => {
    const guest = `${name} (${vmid})`
    const pageErrors = collectPageErrors(page)
    const dialog = page.getByRole('dialog')
    await page.setViewportSize(viewport)
    await signIn(page, server.url, `/c/lab/guest/${vmid}`)

    await page.getByRole('button', { name: 'More actions' }).click()
    await page.getByRole('menuitem', { name: 'Delete…' }).click()
    await expect(dialog.getByRole('region', { name: 'Plan' })).toContainText(`Back up ${guest} to nfs`)
    const submit = dialog.getByRole('button', { name: 'Back up and delete' })
    await dialog.getByLabel('Approval passphrase').fill(passphrase)
    await dialog.getByLabel(`Type “${name}” to confirm`).fill('web')
    await expect(submit).toBeDisabled()
    await dialog.getByLabel(`Type “${name}” to confirm`).fill(name)
    await checkAccessibility(page, 'delete dialog')
    await submit.click()

    await expect(page.getByText(`${guest} was deleted`, { exact: true })).toBeVisible(TASK)
    expect(await listVmids()).not.toContain(vmid)
    await page.getByRole('link', { name: 'Open Recently deleted' }).click()
    const row = page.getByRole('row').filter({ hasText: guest })
    await expect(row).toBeVisible()
    await checkAccessibility(page, 'recently deleted')
    await row.getByRole('button', { name: 'Restore…' }).click()
    await expect(dialog.getByRole('region', { name: 'Plan' })).toContainText(`Restore ${guest} on pve3`)
    await checkAccessibility(page, 'restore dialog')
    await dialog.getByRole('button', { name: 'Restore guest' }).click()

    await expectActionResult(page, `Restored ${guest}`)
    await expect(row.getByRole('link', { name: `Restored as ${guest}` })).toBeVisible(TASK)
    expect(await listVmids()).toContain(vmid)
    expect(pageErrors).toEqual([])
  })
}

test('the assistant links to the dialog, which shuts a running guest down first', async ({ page }) => {
  await signIn(page, server.url, '/chat')
  await page.getByLabel('Message').fill('delete cache')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('link', { name: 'Delete cache (103)…' })).toBeVisible()

  await page.getByRole('link', { name: 'Delete cache (103)…' }).click()

  const dialog = page.getByRole('dialog', { name: 'Delete cache (103)' })
  await expect(dialog).toContainText('Cannot delete cache (103): it is not stopped. Shut it down first.')
  await dialog.getByLabel('Type “cache” to confirm').fill('cache')
  await expect(dialog.getByRole('button', { name: 'Back up and delete' })).toBeDisabled()

  await dialog.getByRole('button', { name: 'Shut down' }).click()

  await expect(dialog.getByRole('region', { name: 'Plan' })).toContainText('Back up cache (103) to nfs')
  await dialog.getByLabel('Approval passphrase').fill(passphrase)
  await expect(dialog.getByRole('button', { name: 'Back up and delete' })).toBeEnabled()
})
