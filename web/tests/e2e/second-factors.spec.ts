import { expect, type Page, test } from '@playwright/test'
import { collectPageErrors, liveIndicator, passStartupChecks, signIn } from '../support/pageHelpers.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server
/** Passkeys need a host name. */
let url: string

const olga = { user: 'olga', password: admin.password }

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'three-nodes')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
  url = server.url.replace('127.0.0.1', 'localhost')
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

const clickButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()

async function addVirtualAuthenticator(page: Page): Promise<void> {
  const devTools = await page.context().newCDPSession(page)
  await devTools.send('WebAuthn.enable')
  await devTools.send('WebAuthn.addVirtualAuthenticator', {
    options: {
      protocol: 'ctap2',
      transport: 'internal',
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
    },
  })
}

async function submitPassword(page: Page, address: string): Promise<void> {
  await page.context().clearCookies()
  await page.goto(address)
  await page.getByLabel('User', { exact: true }).fill(olga.user)
  await page.getByLabel('Password').fill(olga.password)
  await clickButton(page, 'Sign in')
}

async function expectDashboard(page: Page): Promise<void> {
  await passStartupChecks(page)
  await expect(liveIndicator(page)).toHaveText('Live')
}

test('explains that passkeys do not work at an IP address', async ({ page }) => {
  await signIn(page, server.url, '/settings/account')
  await expect(page.getByRole('button', { name: 'Add passkey' })).toBeDisabled()
  await expect(page.getByText(`not an IP address. To use one, open Jarvis at ${url}.`)).toBeVisible()
})

test('an operator must enroll, then signs in and approves with the passkey', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  const dialog = page.getByRole('dialog')
  await server.request('POST', '/api/users', { name: olga.user, role: 'operator', password: olga.password })
  await server.request('PUT', '/api/keyword', { password: admin.password, keyword: 'unknown to olga' })
  await signIn(page, url, '/settings/users')
  await clickButton(page, 'Edit policy')
  await dialog.getByRole('checkbox', { name: 'Require for operators' }).check()
  await dialog.getByRole('checkbox', { name: 'Let operators approve with a passkey' }).check()
  await dialog.getByLabel('Your password').fill(admin.password)
  await clickButton(page, 'Save policy')
  await expect(page.getByText('Administrators and operators')).toBeVisible()

  await addVirtualAuthenticator(page)
  await submitPassword(page, url)
  await expect(page.getByRole('heading', { name: 'Add a second factor' })).toBeVisible()
  await page.goto(`${url}/c/lab/node/pve2`)
  await clickButton(page, 'Add passkey')
  await dialog.getByLabel('Name').fill('Laptop')
  await dialog.getByLabel('Your password').fill(olga.password)
  await clickButton(page, 'Create passkey')
  const codes = dialog.getByRole('list', { name: 'Recovery codes' }).getByRole('listitem')
  await expect(codes).toHaveCount(10)
  const recoveryCode = (await codes.first().textContent()) ?? ''
  await clickButton(page, 'Done')
  await expectDashboard(page)

  await submitPassword(page, `${url}/c/lab/node/pve2`)
  await clickButton(page, 'Use passkey')
  await expectDashboard(page)

  await page.getByRole('button', { name: 'Reboot node' }).click()
  const decision = page.waitForResponse((response) => response.url().endsWith('/decide'))
  await clickButton(page, 'Approve with passkey')
  expect((await decision).status()).toBe(200)
  await expect(dialog).toHaveCount(0)
  expect(JSON.stringify(await server.api('/api/audit?verdict=APPROVED'))).toContain(
    'confirmed with a passkey',
  )

  await submitPassword(page, server.url)
  await expect(page.getByText('Your passkeys work only when you open Jarvis at localhost.')).toBeVisible()
  await page.getByLabel('Recovery code').fill(recoveryCode)
  await clickButton(page, 'Verify code')
  await expectDashboard(page)
  expect(pageErrors).toEqual([])
})
