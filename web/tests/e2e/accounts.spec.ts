import { type Browser, expect, type Page, test } from '@playwright/test'
import { clickButton } from '../support/connect.ts'
import { collectPageErrors, liveIndicator, signIn } from '../support/pageHelpers.ts'
import { watchSockets } from '../support/sockets.ts'
import { Server, Simulator } from '../support/stack.ts'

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

/** Opens a page with separate cookies. */
const openSeparatePage = async (browser: Browser) => (await browser.newContext()).newPage()

const waitForResponse = (page: Page, method: string, path: string) =>
  page.waitForResponse((response) => response.request().method() === method && response.url().includes(path))

test('a revoked session is signed out and disconnected', async ({ page, browser }) => {
  const other = await openSeparatePage(browser)
  const sockets = watchSockets(other)
  await signIn(other, server.url)
  await expect(liveIndicator(other)).toHaveText('Live')
  await signIn(page, server.url, '/settings/account')
  const list = page.getByRole('list', { name: 'Sessions' })
  await expect(list.getByRole('listitem')).toHaveCount(2)
  await sockets.open()
  const response = waitForResponse(page, 'DELETE', '/api/auth/sessions/')
  await list.getByRole('button', { name: /^End session/ }).click()
  expect((await response).status()).toBe(204)
  await sockets.closed()
  await expect(other.getByText('Your session has ended. Revoked by admin. Sign in again.')).toBeVisible()
  await expect(list.getByRole('listitem')).toHaveCount(1)
  await expect(liveIndicator(page)).toHaveText('Live')
  await other.reload()
  await expect(other.getByLabel('Password')).toBeVisible()
  await other.context().close()
})

test('tabs stay signed in after concurrent token refreshes and after a lost response', async ({
  page,
  context,
}) => {
  await signIn(page, server.url)
  const second = await context.newPage()
  await second.goto(server.url)
  for (const tab of [page, second]) {
    await expect(liveIndicator(tab)).toHaveText('Live')
  }
  await Promise.all([page.reload(), second.reload()])
  for (const tab of [page, second]) {
    await expect(liveIndicator(tab)).toHaveText('Live')
  }

  let lost = 0
  await page.route(
    '**/api/auth/refresh',
    async (route) => {
      const before = await context.cookies()
      expect((await route.fetch()).status()).toBe(200)
      // The response set new cookies. A browser that never received it still has the old ones.
      await context.addCookies(before)
      lost++
      await route.abort('connectionreset')
    },
    { times: 1 },
  )
  await page.reload()
  await expect(page.getByText('Cannot reach the server')).toBeVisible()
  expect(lost).toBe(1)
  await expect(liveIndicator(page)).toHaveText('Live')
  await Promise.all([page.reload(), second.reload()])
  for (const tab of [page, second]) {
    await expect(liveIndicator(tab)).toHaveText('Live')
  }
})

test('a viewer cannot open administration sections and is signed out when the account is removed', async ({
  page,
  browser,
}) => {
  const vera = { user: 'vera', password: 'seven quiet green boats' }
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/settings/users')
  await clickButton(page, 'Add user')
  const dialog = page.getByRole('dialog', { name: 'Add user' })
  await dialog.getByLabel('Name').fill(vera.user)
  await dialog.getByLabel('Viewer').check()
  await dialog.getByLabel('Password', { exact: true }).fill(vera.password)
  await dialog.getByRole('button', { name: 'Add user', exact: true }).click()
  await expect(page.getByRole('list', { name: 'Users' })).toContainText(vera.user)

  const other = await openSeparatePage(browser)
  await signIn(other, server.url, '/', vera)
  await expect(liveIndicator(other)).toHaveText('Live')
  await other.goto(`${server.url}/settings`)
  const navigation = other.getByRole('navigation', { name: 'Settings' })
  await expect(navigation.getByRole('link', { name: 'Account' })).toBeVisible()
  for (const [path, title] of [
    ['users', 'Users'],
    ['clusters', 'Clusters'],
    ['wall', 'Wall displays'],
  ]) {
    await expect(navigation.getByRole('link', { name: title ?? '', exact: true })).toHaveCount(0)
    await other.goto(`${server.url}/settings/${path}`)
    await expect(other.getByText('Access denied')).toBeVisible()
  }
  const statuses = await other.evaluate(async () => {
    const renewed = await fetch('/api/auth/refresh', { method: 'POST' })
    const { accessToken } = (await renewed.json()) as { accessToken: string }
    const headers = { authorization: `Bearer ${accessToken}` }
    return Promise.all(
      ['users', 'wall', 'auth/sessions?all=true', 'clusters/lab/settings'].map(
        async (path) => (await fetch(`/api/${path}`, { headers })).status,
      ),
    )
  })
  expect(statuses).toEqual([403, 403, 403, 403])

  await clickButton(page, 'Remove vera')
  await page.getByRole('dialog').getByRole('button', { name: 'Remove' }).click()
  await expect(other.getByText('Your session has ended.')).toBeVisible()
  await expect(page.getByRole('list', { name: 'Users' })).not.toContainText(vera.user)
  await other.context().close()
  expect(pageErrors).toEqual([])
})

test('the link of a wall display opens the wall until it is revoked', async ({ page, browser }) => {
  await signIn(page, server.url, '/settings/wall')
  await page.getByLabel('Name', { exact: true }).fill('Hall')
  await clickButton(page, 'Create link')
  const link = (await page.locator('.command-snippet pre').textContent()) ?? ''
  expect(link).toContain(`${server.url}/wall#`)
  await clickButton(page, 'Done')

  const display = await openSeparatePage(browser)
  await display.goto(link)
  await expect(display.locator('.wall-summary')).toContainText(/\w+/)
  expect(display.url()).toBe(`${server.url}/wall`)
  await display.goto(`${server.url}/settings/users`)
  await expect(display.locator('.wall-summary')).toContainText(/\w+/)
  await display.goto('about:blank')
  const sockets = watchSockets(display)
  await display.goto(`${server.url}/wall`)
  await expect(display.locator('.wall-summary')).toContainText(/\w+/)

  await clickButton(page, 'Revoke Hall')
  await sockets.open()
  const response = waitForResponse(page, 'DELETE', '/api/wall/')
  await page.getByRole('dialog').getByRole('button', { name: 'Revoke' }).click()
  expect((await response).status()).toBe(204)
  await sockets.closed()
  await expect(display.getByText('This display is not signed in')).toBeVisible()
  await display.goto('about:blank')
  await display.goto(link)
  await expect(display.getByText(/This wall link is invalid, expired, suspended or deleted/)).toBeVisible()
  await display.context().close()
})

test('changing the password ends other sessions and invalidates the old password', async ({
  page,
  browser,
}) => {
  const paul = { user: 'paul', password: 'nine small wooden spoons' }
  const next = 'four tall brick towers'
  await signIn(page, server.url, '/settings/users')
  await clickButton(page, 'Add user')
  const dialog = page.getByRole('dialog', { name: 'Add user' })
  await dialog.getByLabel('Name').fill(paul.user)
  await dialog.getByLabel('Password', { exact: true }).fill(paul.password)
  await dialog.getByRole('button', { name: 'Add user', exact: true }).click()
  await expect(dialog).toHaveCount(0)

  const [firstPage, secondPage] = [await openSeparatePage(browser), await openSeparatePage(browser)]
  await signIn(secondPage, server.url, '/', paul)
  await signIn(firstPage, server.url, '/settings/account', paul)
  await firstPage.getByLabel('Current password').fill('not this one')
  await firstPage.getByLabel('New password').fill(next)
  await clickButton(firstPage, 'Change password')
  await expect(firstPage.getByText('The current password is incorrect.')).toBeVisible()
  await firstPage.getByLabel('Current password').fill(paul.password)
  await clickButton(firstPage, 'Change password')
  await expect(firstPage.getByText('Your other sessions were signed out.')).toBeVisible()
  await expect(secondPage.getByText('Your session has ended.')).toBeVisible()
  await expect(liveIndicator(firstPage)).toHaveText('Live')

  await secondPage.getByLabel('User', { exact: true }).fill(paul.user)
  await secondPage.getByLabel('Password').fill(paul.password)
  await clickButton(secondPage, 'Sign in')
  await expect(secondPage.getByRole('alert')).toBeVisible()
  await secondPage.getByLabel('Password').fill(next)
  await clickButton(secondPage, 'Sign in')
  await expect(liveIndicator(secondPage)).toHaveText('Live')
  for (const openPage of [firstPage, secondPage]) {
    await openPage.context().close()
  }
})
