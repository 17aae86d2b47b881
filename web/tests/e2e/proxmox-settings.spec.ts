import { expect, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'

const PASSWORD = 'tangerine-walrus-81'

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

test('a storage is allowed, added with a password from the approval, and undone', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  const dialog = page.getByRole('dialog')
  await signIn(page, server.url, '/tools/proxmox_change?method=POST&path=/storage')
  await page
    .getByLabel('Parameters')
    .fill('storage=media\ntype=cifs\nserver=192.0.2.5\nshare=media\nusername=pve\npassword=true')
  await page.getByRole('button', { name: 'Run tool' }).click()

  await page.getByRole('button', { name: 'Allow changes…' }).click()
  await dialog.getByRole('switch', { name: /^Storages/ }).click()
  await expect(dialog.locator('.badge[data-tone=ok]')).toHaveText('Privileges granted')
  await checkAccessibility(page, 'the allowed changes')
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'Try again' }).click()

  await expect(dialog.getByRole('heading')).toContainText('Add the SMB/CIFS storage media')
  await expect(dialog.getByText(/POST|\/storage/).filter({ visible: true })).toHaveCount(0)
  await expect(dialog.getByRole('button', { name: 'Apply change' })).toBeDisabled()
  await dialog.getByLabel('Password').fill(PASSWORD)
  await checkAccessibility(page, 'a plan that asks for a password')
  await dialog.getByRole('button', { name: 'Apply change' }).click()

  await page.getByRole('button', { name: 'Undo change' }).click()
  await expect(dialog.getByRole('heading')).toContainText('Remove the')
  await dialog.getByRole('button', { name: 'Undo change' }).click()
  await expect(page.getByText(/^Removed the .*storage media/).first()).toBeVisible()

  await page.goto(`${server.url}/c/lab/node/pve1/changes`)
  const changes = page.locator('.change-list > li').filter({ hasText: /storage media/i })
  await expect(changes).toHaveText([/removed.*admin/i, /added.*admin/i])
  const audit = JSON.stringify(await server.api('/api/audit'))
  expect(audit).toContain('proxmox_change')
  expect(audit + server.output).not.toContain(PASSWORD)
  expect(pageErrors).toEqual([])
})
