import { expect, type Page, test } from '@playwright/test'
import { FastClock } from '../support/clock.ts'
import { clickButton } from '../support/connect.ts'
import {
  checkAccessibility,
  liveIndicator,
  mainNavigation,
  signIn,
  waitForPageLoad,
} from '../support/pageHelpers.ts'
import { createPathResolver, pageRoutes } from '../support/pageRoutes.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

const isLongRun = Boolean(process.env.JARVIS_LONG)

// One test runs axe on half of the pages, or on all in the long run. Each half takes five minutes on a busy machine.
test.describe.configure({ timeout: isLongRun ? 1_200_000 : 600_000 })

let lab: Simulator
let second: Simulator
let server: Server
let emptyServer: Server

test.beforeAll(async () => {
  const clock = new FastClock()
  lab = await Simulator.start('--scenario', 'homelab', ...clock.flags)
  server = await Server.start([{ key: 'home', name: 'Home lab', simulator: lab }], clock.settings)
  emptyServer = await Server.startWithoutAccount()
  await server.api('/api/users', { name: 'vera', role: 'viewer', password: admin.password })
  second = await Simulator.start('--scenario', 'homelab', ...clock.flags)
  const { endpoints, fingerprints, token } = second.ready
  await server.api('/api/clusters', {
    key: 'second',
    name: 'Second',
    address: endpoints[0],
    fingerprint: Object.values(fingerprints)[0],
    token,
  })
})

test.afterAll(async () => {
  await server?.stop()
  await emptyServer?.stop()
  await lab?.stop()
  await second?.stop()
})

async function checkPage(page: Page, address: string, name: string) {
  await page.goto(address)
  await waitForPageLoad(page)
  await checkAccessibility(page, name)
}

const setScheme = (page: Page, scheme: string) =>
  page.addInitScript((storedScheme) => {
    localStorage.setItem('jarvis-layout', JSON.stringify({ version: 2, state: { scheme: storedScheme } }))
  }, scheme)

const variants = [
  ['dark', 1440, 900],
  ['light', 390, 844],
] as const
// Checked only in the long run.
const extraVariants = [
  ['dark', 1024, 768],
  ['dark', 390, 844],
  ['light', 1440, 900],
] as const

for (const [variantIndex, [scheme, width, height]] of (isLongRun
  ? [...variants, ...extraVariants]
  : variants
).entries()) {
  test(`has no accessibility violations on any page, ${scheme} at ${width}×${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height })
    await setScheme(page, scheme)
    const resolvePath = await createPathResolver(server, 'home')
    const visit = async (visitor: string, url: string) => {
      // Each page is checked in one variant, or in all variants in the long run.
      const routes = pageRoutes.filter((_, i) => isLongRun || i % variants.length === variantIndex)
      for (const { name, path } of routes.filter(({ as }) => as === visitor)) {
        await checkPage(page, url + resolvePath(path), name)
      }
    }
    await visit('newcomer', emptyServer.url)
    await visit('nobody', server.url)
    await signIn(page, server.url)
    await expect(page.locator('html')).toHaveAttribute('data-scheme', scheme)
    await visit('admin', server.url)
    await page.goto(`${server.url}/c/home`)
    if (width < 768) {
      await mainNavigation(page).getByRole('button', { name: 'More' }).click()
      await checkAccessibility(page, 'the More menu')
    }
  })

  test(`has no accessibility violations in dialogs and menus, ${scheme} at ${width}×${height}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height })
    await setScheme(page, scheme)
    await signIn(page, server.url, '/c/home')
    await expect(liveIndicator(page)).toHaveText('Live')
    await page.keyboard.press('Control+k')
    await expect(page.getByRole('combobox', { name: 'Search', exact: true })).toBeFocused()
    await checkAccessibility(page, 'palette')
    await page.keyboard.type('zzzzzz')
    await checkAccessibility(page, 'palette without results')
    await page.keyboard.press('Escape')
    await page.keyboard.press('?')
    await expect(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible()
    await checkAccessibility(page, 'shortcut list')
    await page.keyboard.press('Escape')
    await page.getByRole('button', { name: /^User menu/ }).click()
    await checkAccessibility(page, 'user menu')
    await page.keyboard.press('Escape')
    await page.getByRole('button', { name: /^Cluster:/ }).click()
    await checkAccessibility(page, 'cluster selector')
    await page.keyboard.press('Escape')
    await page.getByRole('banner').getByRole('button', { name: 'Assistant' }).click()
    await waitForPageLoad(page)
    await checkAccessibility(page, 'assistant drawer')
    for (const [path, button, dialog] of [
      ['/settings/users', 'Add user', 'Add user'],
      ['/settings/users', /^Reset password.*vera/, /password.*vera/],
      ['/settings/users', 'Remove vera', 'Remove vera?'],
      ['/settings/clusters', 'Edit Second', 'Second'],
      ['/settings/clusters', 'Remove Second', 'Remove Second?'],
    ] as const) {
      await page.goto(server.url + path)
      await page.getByRole('button', { name: button }).click()
      await expect(page.getByRole('dialog', { name: dialog })).toBeVisible()
      await waitForPageLoad(page)
      await checkAccessibility(page, String(dialog))
    }
    await page.goto(`${server.url}/settings/account`)
    await page.getByLabel('Current password').fill('wrong')
    await page.getByLabel('New password').fill(admin.password)
    await page.getByRole('button', { name: 'Change password' }).click()
    await expect(page.locator('[aria-invalid=true]')).toBeVisible()
    await checkAccessibility(page, 'a wrong password')
  })
}

test('has no accessibility violations while connecting a cluster', async ({ page }) => {
  await signIn(page, server.url, '/settings/clusters')
  await clickButton(page, 'Start demo')
  await checkAccessibility(page, 'demo form')
  await page.goto(`${server.url}/settings/clusters`)
  await clickButton(page, 'Connect cluster')
  await checkAccessibility(page, 'address')
  await page.getByLabel('Node address').fill('127.0.0.1:1')
  await clickButton(page, /^Connect$/)
  await expect(page.getByRole('alert')).toBeVisible()
  await checkAccessibility(page, 'unreachable address')
  await page.getByLabel('Node address').fill(lab.ready.endpoints[0] ?? '')
  await clickButton(page, /^Connect$/)
  await expect(page.getByTestId('fingerprint')).toBeVisible()
  await checkAccessibility(page, 'fingerprint')
  await page.getByLabel(/I verified/).check()
  await clickButton(page, 'Trust certificate')
  await page.getByLabel('API token').fill('nonsense')
  await clickButton(page, 'Test connection')
  await expect(page.locator('[aria-invalid=true]')).toBeVisible()
  await checkAccessibility(page, 'invalid token')
  await page.getByLabel('API token').fill(lab.ready.token)
  await clickButton(page, 'Test connection')
  await expect(page.getByLabel('Display name')).toBeVisible()
  await checkAccessibility(page, 'privileges')
})

test('has no accessibility violations on a wall display or its link', async ({ page, browser }) => {
  await signIn(page, server.url, '/settings/wall')
  await page.getByRole('textbox', { name: 'Name' }).fill('Hall')
  await page.getByRole('button', { name: 'Create link' }).click()
  const link = page.getByText(/\/wall#/)
  await expect(link).toBeVisible()
  await checkAccessibility(page, 'wall display link')
  const display = await (await browser.newContext()).newPage()
  await display.goto(/http\S+/.exec((await link.textContent()) ?? '')?.[0] ?? '')
  await expect(display.locator('.wall-summary')).toContainText(/\w+/)
  await checkAccessibility(display, 'wall display')
  await display.context().close()
  await page.getByRole('button', { name: 'Done' }).click()
  await page.getByRole('button', { name: 'Revoke Hall' }).click()
  await expect(page.getByRole('dialog', { name: 'Revoke Hall?' })).toBeVisible()
  await checkAccessibility(page, 'revoke dialog')
})

test('has no accessibility violations while the cluster is unreachable', async ({ page }) => {
  await signIn(page, server.url, '/c/home')
  const fault = await lab.injectFault('errors', '*', { status: '596' })
  await expect(liveIndicator(page)).toHaveText('Unreachable', { timeout: 90_000 })
  await checkAccessibility(page, 'unreachable cluster')
  await page.evaluate(() => sessionStorage.clear())
  await page.goto(`${server.url}/c/home`)
  await expect(page.getByRole('button', { name: 'Continue anyway' })).toBeVisible()
  await checkAccessibility(page, 'failed startup check')
  const resolvePath = await createPathResolver(server, 'home')
  await page.getByRole('button', { name: 'Continue anyway' }).click()
  for (const path of ['/c/{cluster}/node/{node}', '/c/{cluster}/guest/{vmid}/backups', '/wall']) {
    await checkPage(page, server.url + resolvePath(path), `${path}, unreachable`)
  }
  await lab.clearFault(fault)
})

test('reaches the whole page by keyboard and respects reduced motion', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await signIn(page, server.url)
  await expect(liveIndicator(page)).toHaveText('Live')
  await page.reload()
  await expect(liveIndicator(page)).toHaveText('Live')
  await page.keyboard.press('Tab')
  await expect(page.getByText('Skip to content')).toBeFocused()
  const labels = new Set<string>()
  for (let i = 0; i < 60; i++) {
    await page.keyboard.press('Tab')
    labels.add(
      await page.evaluate(
        () => document.activeElement?.closest('[aria-label]')?.getAttribute('aria-label') ?? '',
      ),
    )
  }
  expect([...labels]).toEqual(expect.arrayContaining(['Main', 'Assistant']))
  const runningAnimations = await page.evaluate(
    () => document.getAnimations().filter((animation) => animation.playState === 'running').length,
  )
  expect(runningAnimations).toBe(0)
})
