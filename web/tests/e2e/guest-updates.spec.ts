import { expect, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { sendApiRequest } from '../support/send.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

const passphrase = 'correct horse'
let lab: Simulator
let server: Server

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'three-nodes')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
  await sendApiRequest(server, 'PUT', '/api/keyword', { password: admin.password, keyword: passphrase })
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

test('verifies the update of a guest that has no service check', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/c/lab/updates/history')
  await expect(page.getByText('No updates installed yet')).toBeVisible()
  await page.getByRole('link', { name: 'Pending' }).click()

  await page.getByRole('button', { name: 'Update guests…' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('checkbox', { name: 'ci (104)' }).check()
  await expect(dialog).toContainText('never rolls ci (104) back automatically, because it serves data')
  await expect(dialog).toContainText('also discards the new data of all its containers: gitea')
  await checkAccessibility(page, 'guest update dialog')
  await dialog.getByLabel('Approval passphrase').fill(passphrase)
  await dialog.getByRole('button', { name: 'Update guests' }).click()

  await page.getByRole('link', { name: /^Last update/ }).click()
  await expect(page.getByRole('row', { name: /^ci \(104\)/ })).toContainText('Running as before', {
    timeout: 150_000,
  })
  await checkAccessibility(page, 'guest updates')
  expect(pageErrors).toEqual([])
})
