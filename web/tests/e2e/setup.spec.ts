import { expect, type Page, test } from '@playwright/test'
import { clickButton, trustCertificate } from '../support/connect.ts'
import { checkAccessibility, collectPageErrors, liveIndicator } from '../support/pageHelpers.ts'
import { createUnprivilegedToken } from '../support/proxmox.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

let lab: Simulator

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'three-nodes')
})

test.afterAll(() => lab?.stop())

async function finishWizard(page: Page) {
  await clickButton(page, /^Continue without a model/)
  await clickButton(page, 'Skip passphrase')
  await clickButton(page, 'Skip recovery key')
  // With only the demo, this step has no options.
  await clickButton(page, /^(Ask first|Next$)/)
  await clickButton(page, /^(Skip SSH|Finish setup)$/)
  await expect(page.getByRole('list', { name: 'Clusters' })).toContainText('Live')
  await clickButton(page, 'Open dashboard')
  await expect(liveIndicator(page)).toHaveText('Live')
}

test('a new user creates the account, connects a cluster and sees it live', { tag: '@journey' }, async ({
  page,
}) => {
  const server = await Server.startWithoutAccount()
  const pageErrors = collectPageErrors(page)
  await page.goto(`${server.url}/c/lab/activity`)
  await expect(page).toHaveURL(`${server.url}/setup`)
  await expect(page.getByLabel('One-time token')).toBeVisible()
  await checkAccessibility(page, 'without the link')

  await page.goto('about:blank')
  await page.goto(server.setupLink ?? '')
  await expect(page.getByText('Using the token from the setup link.')).toBeVisible()
  expect(page.url()).toBe(`${server.url}/setup`)
  await page.getByLabel('Password', { exact: true }).fill(admin.password)
  await clickButton(page, 'Create account')
  await expect(page.getByText('Choose a cluster to monitor.')).toBeVisible()
  await page.reload()
  await expect(page.getByText('Choose a cluster to monitor.')).toBeVisible()

  await clickButton(page, /^Connect a Proxmox VE cluster/)
  await trustCertificate(page, lab)
  await expect(page.getByRole('radio', { name: /^Monitor only/ })).toBeChecked()
  await expect(page.locator('.command-snippet')).toContainText('pveum user token add jarvis@pve jarvis')
  await page.getByLabel('API token').fill(await createUnprivilegedToken(lab))
  await clickButton(page, 'Test connection')
  await expect(page.getByText(/This token cannot see nodes, guests, storage/)).toBeVisible()
  await expect(page.locator('.command-snippet')).toContainText('pveum acl modify')
  await checkAccessibility(page, 'a token without privileges')
  await clickButton(page, 'Back')
  await page.getByLabel('API token').fill(lab.ready.token)
  await clickButton(page, 'Test connection')
  await expect(page.getByLabel('Display name')).toHaveValue('lab')
  await clickButton(page, 'Add cluster')
  await expect(page.getByRole('button', { name: /^Add channel/ })).toBeVisible()
  await checkAccessibility(page, 'the notifications step')
  await clickButton(page, 'Skip notifications')
  await expect(page.getByRole('heading', { name: 'Assistant' })).toBeVisible()
  await checkAccessibility(page, 'the assistant')
  await finishWizard(page)
  await expect(page).toHaveURL(`${server.url}/c/lab`)
  await page.goto(server.url)
  await expect(page).toHaveURL(`${server.url}/c/lab`)
  expect(pageErrors).toEqual([])
  await server.stop()
})

test('the demo opens without the wizard, which stays available in the settings', async ({ page }) => {
  const server = await Server.start([], { Jarvis__Demo__First: 'three-nodes' })
  await page.goto(`${server.url}/c/demo/activity`)
  await page.getByLabel('User', { exact: true }).fill(admin.user)
  await page.getByLabel('Password').fill(admin.password)
  await clickButton(page, 'Sign in')
  await expect(page.getByRole('heading', { level: 1, name: 'Activity' })).toBeVisible()
  await expect(page).toHaveURL(`${server.url}/c/demo/activity`)

  await page.goto(server.url)
  await expect(page).toHaveURL(`${server.url}/c/demo`)
  await page.goto(`${server.url}/settings`)
  await page.getByRole('link', { name: 'Setup wizard' }).click()
  await clickButton(page, /^Keep the demo/)
  await clickButton(page, 'Skip notifications')
  await finishWizard(page)
  await page.goto(server.url)
  await expect(page).toHaveURL(`${server.url}/c/demo`)
  await server.stop()
})
