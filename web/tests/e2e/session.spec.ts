import { expect, test } from '@playwright/test'
import { collectPageErrors, liveIndicator, signIn } from '../support/pageHelpers.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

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

test('rejects a wrong password and allows a retry', async ({ page }) => {
  await page.goto(server.url)
  await page.getByLabel('User', { exact: true }).fill(admin.user)
  await page.getByLabel('Password').fill('nonsense')
  await page.getByRole('button', { name: 'Sign in' }).click()
  await expect(page.getByRole('alert')).toContainText(/password/i)
  await page.getByLabel('Password').fill(admin.password)
  await page.getByRole('button', { name: 'Sign in' }).click()
  await expect(liveIndicator(page)).toHaveText('Live')
})

test('opens the dashboard once a slow connection is established', async ({ page }) => {
  let release = () => {}
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.routeWebSocket(/\/hubs\//, async (socket) => {
    await released
    socket.connectToServer()
  })
  await page.goto(server.url)
  await page.getByLabel('User', { exact: true }).fill(admin.user)
  await page.getByLabel('Password').fill(admin.password)
  await page.getByRole('button', { name: 'Sign in' }).click()
  await expect(page.getByRole('button', { name: 'Continue anyway' })).toBeVisible()
  release()
  await expect(liveIndicator(page)).toHaveText('Live')
})

test('keeps the session on reload and stores no token where scripts can read it', async ({ page }) => {
  const errors = collectPageErrors(page)
  const sockets: string[] = []
  page.on('websocket', (socket) => sockets.push(socket.url()))
  await signIn(page, server.url)
  await page.reload()
  await expect(liveIndicator(page)).toHaveText('Live')
  const stored = await page.evaluate(
    () => JSON.stringify({ ...localStorage, ...sessionStorage }) + document.cookie,
  )
  expect(stored).not.toMatch(/eyJ/)
  expect(sockets.length).toBeGreaterThan(1)
  for (const url of sockets) {
    expect(url).not.toMatch(/access_token|eyJ/)
  }
  expect(errors).toEqual([])
})

test('returns to the same page after an expired session', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/activity')
  await expect(liveIndicator(page)).toHaveText('Live')
  const status = await page.evaluate(async () => (await fetch('/api/auth/logout', { method: 'POST' })).status)
  expect(status).toBe(204)
  await expect(page.getByText('Your session has ended.')).toBeVisible()
  await page.getByLabel('User', { exact: true }).fill(admin.user)
  await page.getByLabel('Password').fill(admin.password)
  await page.getByRole('button', { name: 'Sign in' }).click()
  await expect(liveIndicator(page)).toHaveText('Live')
  await expect(page).toHaveURL(/\/c\/lab\/activity$/)
})

test('signing out ends the session', async ({ page }) => {
  await signIn(page, server.url)
  await page.getByRole('button', { name: /^User menu/ }).click()
  await page.getByRole('button', { name: 'Sign out' }).click()
  await expect(page.getByLabel('Password')).toBeVisible()
  await page.reload()
  await expect(page.getByLabel('Password')).toBeVisible()
})

test('runs under a content security policy without inline scripts', async ({ page }) => {
  const violations: string[] = []
  page.on('console', (message) => {
    if (/Content Security Policy/i.test(message.text())) {
      violations.push(message.text())
    }
  })
  const response = await page.goto(server.url)
  const policy = response?.headers()['content-security-policy'] ?? ''
  expect(policy).toContain("script-src 'self'")
  expect(policy).not.toMatch(/script-src[^;]*unsafe-inline/)
  await signIn(page, server.url)
  await expect(page.locator('.usage-track > span').first()).toBeVisible()
  expect(violations).toEqual([])
})
