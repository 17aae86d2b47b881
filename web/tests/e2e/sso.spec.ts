import { type ChildProcess, spawn } from 'node:child_process'
import { join } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { signIn } from '../support/pageHelpers.ts'
import { freePort, Server } from '../support/stack.ts'

let server: Server
let provider: ChildProcess
let issuer: string

test.beforeAll(async () => {
  server = await Server.start([], { Jarvis__Setup__Offer: 'false' })
  const port = await freePort()
  issuer = `http://127.0.0.1:${port}`
  provider = spawn(
    process.execPath,
    [join(import.meta.dirname, '../support/oidcProvider.mjs'), String(port)],
    {
      stdio: 'ignore',
    },
  )
  const body = JSON.stringify({ redirectUri: `${jarvisUrl()}/sso.html` })
  await expect(async () => {
    expect((await fetch(`${issuer}/control`, { method: 'POST', body })).ok).toBe(true)
  }).toPass()
})

test.afterAll(async () => {
  provider?.kill()
  await server?.stop()
})

/** Another site than the provider's, so that the browser applies its cross-site rules. */
const jarvisUrl = () => server.url.replace('127.0.0.1', 'localhost')

async function signInInPopup(page: Page, buttonName: string): Promise<void> {
  const opened = page.context().waitForEvent('page')
  await page.getByRole('button', { name: buttonName }).click()
  await (await opened).getByRole('button', { name: 'Log in' }).click({ noWaitAfter: true })
}

test('single sign-on is set up, tested and used', async ({ page, browser }) => {
  await signIn(page, jarvisUrl(), '/settings/sso')
  await page.getByRole('button', { name: 'Set up single sign-on' }).click()
  await page.getByLabel('Provider name').fill('Lab ID')
  await page.getByLabel('Issuer URL').fill(issuer)
  await page.getByLabel('Client ID').fill('jarvis')
  await page.getByLabel('Client secret').fill('a client+secret/for:tests')
  await page.getByRole('button', { name: 'Add mapping' }).click()
  const mapping = page.getByRole('group', { name: 'Mapping 1' })
  await mapping.getByLabel('Group').fill('admins')
  await mapping.getByLabel('Role').selectOption('admin')
  await page.getByLabel('Enable single sign-on').check()
  await page.getByRole('button', { name: 'Test connection' }).click()
  await expect(page.getByText('The provider publishes 1 signing key')).toBeVisible()
  await page.getByRole('button', { name: 'Save settings' }).click()
  await signInInPopup(page, 'Test sign-in')
  await expect(page.getByText('subject-1')).toBeVisible()

  const alice = await (await browser.newContext()).newPage()
  await alice.goto(`${jarvisUrl()}/settings/account`)
  await alice.getByRole('button', { name: 'Continue with Lab ID' }).click()
  await alice.getByRole('button', { name: 'Log in' }).click()
  await expect(alice.getByRole('region', { name: 'Profile' })).toContainText('alice')
  await expect(alice).toHaveURL(`${jarvisUrl()}/settings/account`)
  await expect(alice.getByLabel('Current password')).toHaveCount(0)
  await alice.context().close()
})
