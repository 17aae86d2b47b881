import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'

let status = 200
const service = createServer((_, response) => response.writeHead(status).end('ready'))
let lab: Simulator
let server: Server

test.beforeAll(async () => {
  await once(service.listen(0, '127.0.0.1'), 'listening')
  lab = await Simulator.start('--scenario', 'three-nodes')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
  service.close()
})

test('adds a check to a guest, shows its failure and history, and deletes it', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  const dialog = page.getByRole('dialog')
  const row = page.getByRole('table', { name: 'Service checks' }).getByRole('row', { name: /Storefront/ })
  const choose = async (name: string) => {
    await row.getByRole('button', { name: 'Actions for Storefront' }).click()
    await page.getByRole('menuitem', { name }).click()
  }

  await signIn(page, server.url, '/c/lab/guest/100/checks')
  await expect(page.getByText('No service checks')).toBeVisible()
  await page.getByRole('button', { name: 'Add check' }).click()
  await dialog.getByLabel('Name', { exact: true }).fill('Storefront')
  await dialog.getByLabel('URL').fill('127.0.0.1')
  await dialog.getByRole('button', { name: 'Save check' }).click()
  await expect(dialog.getByRole('alert')).toContainText('must begin with')
  await checkAccessibility(page, 'the service check dialog')
  await dialog.getByLabel('URL').fill(`http://127.0.0.1:${(service.address() as AddressInfo).port}/`)
  await dialog.getByLabel('Expected text').fill('ready')
  await dialog.getByRole('button', { name: 'Save check' }).click()
  await choose('Run now')
  await expect(row).toContainText('Passing')

  status = 503
  await page.goto(`${server.url}/c/lab/automation/checks`)
  await expect(row).toContainText('web (100)')
  await choose('Run now')
  await expect(row).toContainText('HTTP status 503.')
  await choose('View history')
  await expect(dialog.getByRole('table', { name: 'Status changes' })).toContainText(/Failing.*Passing/s)
  await page.keyboard.press('Escape')

  await choose('Pause check')
  await expect(row).toContainText('Paused')
  await choose('Delete check')
  await dialog.getByRole('button', { name: 'Delete check' }).click()
  await expect(page.getByText('No service checks')).toBeVisible()
  expect(pageErrors).toEqual([])
})
