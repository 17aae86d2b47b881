import { expect, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { sendApiRequest } from '../support/send.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

const passphrase = 'correct horse'
let lab: Simulator
let server: Server

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'fleet', '--nodes', '5', '--guests', '6')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
  await sendApiRequest(server, 'PUT', '/api/keyword', { password: admin.password, keyword: passphrase })
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

test('starts a rolling update of the selected nodes with the passphrase, and pauses it', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/c/lab/updates')

  await page.getByRole('button', { name: 'Start rolling update…' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByText('Options', { exact: true }).click()
  const shutdownOptions = dialog.getByRole('checkbox', { name: /Allow shutdowns/ })
  await dialog.getByRole('checkbox', { name: 'Reboot the nodes' }).uncheck()
  await expect(shutdownOptions).toHaveCount(0)
  await dialog.getByRole('checkbox', { name: 'Reboot the nodes' }).check()
  await expect(shutdownOptions).toHaveCount(1)
  await expect(dialog).toContainText('No new kernel is waiting.')
  await dialog.getByRole('checkbox', { name: 'Update packages' }).uncheck()
  await dialog.getByRole('checkbox', { name: 'node001' }).uncheck()
  await expect(dialog).toContainText(
    'Update 4 nodes of lab, one at a time: node002, node003, node004, node005.',
  )
  await checkAccessibility(page, 'rolling update dialog')
  await dialog.getByLabel('Approval passphrase').fill(passphrase)
  await dialog.getByRole('button', { name: 'Start rolling update' }).click()

  await expect(dialog).toBeHidden()
  await expect(page.getByRole('row', { name: /^node002/ })).toContainText('At step:')
  await expect(page.getByRole('row', { name: /^node005/ })).toContainText('Pending')
  await page.getByRole('button', { name: 'Pause update' }).click()
  await expect(page.getByRole('status').filter({ hasText: /^Paus(ing|ed) Started/ })).toBeVisible()
  await checkAccessibility(page, 'rolling updates')
  expect(pageErrors).toEqual([])
})
