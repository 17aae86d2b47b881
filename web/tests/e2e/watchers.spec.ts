import { expect, test } from '@playwright/test'
import { startWithDocumentedToken } from '../support/documentedToken.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Server, type Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  lab = await startWithDocumentedToken(['monitor 7 8 9'], '--scenario', 'three-nodes')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

test('pairs a watcher with a Monitor-only token, lists it and removes it', async ({ page, request }) => {
  const pageErrors = collectPageErrors(page)
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
  await signIn(page, server.url, '/settings/watchers')
  await expect(page.getByText('No watchers')).toBeVisible()

  await press('Add watcher')
  await expect(page.getByText('pveum user token add')).toBeVisible()
  await page.getByLabel('Name', { exact: true }).fill('Attic Pi')
  await page.getByLabel('API token for Lab').fill('not a token')
  await press('Create pairing command')
  await expect(page.getByText('Cannot read the token for Lab.')).toBeVisible()
  await checkAccessibility(page, 'watcher form')

  await page.getByLabel('API token for Lab').fill(lab.ready.pveumToken ?? '')
  await press('Create pairing command')
  const command = (await page.getByText(/^jarvis-watch-setup /).textContent()) ?? ''
  await page.setViewportSize({ width: 390, height: 844 })
  await checkAccessibility(page, 'pairing command')
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)

  // The two requests that the command and the watcher send.
  const [, address, code] = command.split(' ')
  const paired = await request.post(`${address?.replaceAll("'", '')}/api/watchers/pair`, { data: { code } })
  const { credential } = (await paired.json()) as { credential: string }
  const checkIn = () =>
    request.post(`${server.url}/api/watchers/check-in`, {
      headers: { authorization: `Watcher ${credential}` },
      data: { version: '0.1.0', clusters: { lab: '' } },
    })
  expect((await checkIn()).status()).toBe(200)
  const watchers = page.getByRole('list', { name: 'Watchers' })
  await expect(watchers).toContainText('Polls Lab')
  await expect(page.getByText('Paired Attic Pi.')).toBeVisible()
  await press('Done')

  await press('Remove Attic Pi')
  await checkAccessibility(page, 'remove a watcher')
  await press('Remove watcher')
  await expect(page.getByText('No watchers')).toBeVisible()
  expect((await checkIn()).status()).toBe(403)
  expect(pageErrors).toEqual([])
})
