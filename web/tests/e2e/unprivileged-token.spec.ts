import { expect, test } from '@playwright/test'
import { checkAccessibility, signIn } from '../support/pageHelpers.ts'
import { createUnprivilegedToken } from '../support/proxmox.ts'
import { Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'three-nodes')
  const token = await createUnprivilegedToken(lab)
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab, token }])
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

test('a token without privileges is reported with the commands that fix it, never as an empty healthy cluster', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await signIn(page, server.url)
  await expect(page.getByText('No permission to view guests').first()).toBeVisible()
  await expect(page.getByText('No permission to view storage').first()).toBeVisible()
  await expect(
    page
      .getByText(/^Missing: .*VM\.Audit/)
      .or(page.getByText(/VM\.Audit/))
      .first(),
  ).toBeVisible()
  await expect(page.getByTestId('health')).not.toContainText('Healthy')
  await expect(page.getByText(/^No (guests|storage|tasks|nodes)$/)).toHaveCount(0)
  await checkAccessibility(page, 'without privileges')
  await page.goto(`${server.url}/c/lab/guests`)
  const commands = page.locator('main .notice .command-snippet')
  await expect(commands).toContainText('pveum')
  await commands.getByRole('button', { name: 'Copy' }).click()
  await expect(commands.getByRole('button', { name: 'Copied' })).toBeVisible()
  expect(await page.evaluate(() => navigator.clipboard.readText())).toContain('pveum')
})
