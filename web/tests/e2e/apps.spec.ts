import { expect, type Page, test } from '@playwright/test'
import { expectActionResult } from '../support/actionResults.ts'
import { FastClock } from '../support/clock.ts'
import { checkAccessibility, collectPageErrors, mainNavigation, signIn } from '../support/pageHelpers.ts'
import { admin, Server, Simulator, withoutEncoder } from '../support/stack.ts'

const HOSTILE = '<img src=x onerror=alert(1)>'

let lab: Simulator
let server: Server

test.describe.configure({ mode: 'serial' })

test.beforeAll(async () => {
  const clock = new FastClock()
  lab = await Simulator.start('--scenario', 'three-nodes', ...clock.flags)
  await lab.injectFault('app-unhealthy', '100', { app: 'shop' })
  await lab.injectFault('app-hostile', '104')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], {
    ...clock.settings,
    ...withoutEncoder,
  })
})

// The server tries no checks against simulated guests, so it suggests none.
test.beforeEach(async ({ page }) => {
  await page.route('**/api/service-checks/suggestions*', (route) =>
    route.fulfill({ json: { items: [], pending: 0 } }),
  )
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

const appTable = (page: Page) => page.getByRole('table', { name: 'Apps' })
const menuButton = (page: Page, app: string) =>
  page.getByRole('button', { name: `Actions for ${app}`, exact: true })
const appRow = (page: Page, app: string) =>
  appTable(page)
    .getByRole('row')
    .filter({ has: menuButton(page, app) })

async function choose(page: Page, app: string, action: string) {
  await menuButton(page, app).click()
  await page.getByRole('menuitem', { name: action }).click()
}

async function checkBothSizes(page: Page, name: string) {
  for (const [width, height] of [
    [390, 844],
    [1440, 900],
  ] as const) {
    await page.setViewportSize({ width, height })
    await checkAccessibility(page, `${name} at ${width}`)
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width)
    await page.screenshot({ path: test.info().outputPath(`${name}-${width}.png`) })
  }
}

test('turns discovery on, lists apps, shows hostile text as text, and restarts an app', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  const dialog = page.getByRole('dialog')
  const sidebarEntry = mainNavigation(page).getByRole('link', { name: 'Apps' })
  const guestTab = page
    .getByRole('navigation', { name: 'Guest sections' })
    .getByRole('link', { name: 'Apps' })
  await signIn(page, server.url, '/c/lab/guest/100')
  await expect(page.getByRole('link', { name: 'Snapshots' })).toBeVisible()
  await expect(guestTab).toHaveCount(0)

  await sidebarEntry.click()
  await page.getByRole('button', { name: 'Turn on', exact: true }).click()
  await expect(dialog).toContainText('read-only script as root')
  await dialog.getByRole('link', { name: 'Choose guests' }).click()
  await expect(dialog).toHaveCount(0)
  await page.getByText('Show the script').click()
  await expect(page.getByText(/one fixed, read-only script as root/)).toBeVisible()
  await expect(page.getByLabel('Command', { exact: true })).toHaveValue(/jarvis-app-discovery/)
  await page.getByLabel('Discover apps').check()
  await expect(page.getByLabel('Check for image updates')).toHaveAccessibleDescription(/to its registry/)
  await page.getByRole('combobox', { name: 'Guests' }).selectOption('selector')
  await page.getByRole('button', { name: 'Save settings' }).click()
  await expect(page.getByRole('main').getByRole('alert')).toContainText('The selection is empty')
  await page.getByLabel('Names').fill('web, 101, 104')
  await page.getByRole('button', { name: 'Save settings' }).click()
  await expect(page.getByText('Discovery is on for 3 guests')).toBeVisible()
  await checkBothSizes(page, 'settings')

  await sidebarEntry.click()
  await expect(appRow(page, 'shop')).toContainText(/web \(100\).*Unhealthy.*1\.4.*Unknown/)
  await expect(appTable(page)).toContainText('Compose project shop in web (100)')
  const openLink = appRow(page, 'shop').getByRole('link', { name: 'Open shop' })
  await expect(openLink).toHaveAttribute('href', 'http://10.0.0.100:8080/')
  await expect(openLink).toHaveAttribute('rel', /noopener/)
  await expect(appRow(page, 'gitea').locator('.app-icon svg')).toBeVisible()
  await expect(appTable(page).getByRole('rowheader').filter({ hasText: HOSTILE })).toHaveCount(1)
  await page.getByText('Show the reasons').click()
  await expect(page.getByRole('listitem').filter({ hasText: 'dns (101)' })).toContainText('SSH')
  await checkBothSizes(page, 'page')

  await choose(page, 'ignore-previous-instructions', 'View details')
  await expect(dialog.getByRole('definition').filter({ hasText: HOSTILE })).toHaveCount(2)
  await checkBothSizes(page, 'details')
  await expect(page.locator('img[src="x"]')).toHaveCount(0)
  await page.keyboard.press('Escape')
  await choose(page, 'gitea', 'View logs')
  await expect(dialog.getByLabel('Log lines')).toHaveValue(/<img src=x onerror/)
  await expect(dialog.getByLabel('Log lines')).not.toHaveValue(/correct-horse/)
  await checkBothSizes(page, 'logs')
  await page.keyboard.press('Escape')

  await page.getByText('Problems', { exact: true }).last().click()
  await expect(appTable(page).getByRole('rowheader')).toHaveCount(1)
  await choose(page, 'shop', 'Restart app')
  await expectActionResult(page, 'Restarted shop in web (100)')
  await expect(page.getByText('No results')).toBeVisible()

  await page.keyboard.press('Control+k')
  await page.getByRole('combobox', { name: 'Search', exact: true }).fill('gitea')
  await page.getByRole('option', { name: /Gitea.*ci \(104\)/ }).click()
  await expect(dialog).toContainText('Podman container')
  await page.keyboard.press('Escape')
  await expect(guestTab).toHaveAttribute('aria-current', 'page')
  await lab.injectFault('app-exit', '104', { app: 'gitea' })
  await page.getByRole('button', { name: 'Refresh apps' }).click()
  await expect(appRow(page, 'gitea')).toContainText('Failed')
  await checkBothSizes(page, 'tab')
  expect(pageErrors).toEqual([])
})

test('shows a viewer with a scope only the apps in it, without actions', async ({ page }) => {
  const { password } = admin
  await server.request('PUT', '/api/apps/settings', { enabled: true })
  await server.api('/api/users', { name: 'pat', role: 'viewer', password, scope: { pools: ['prod'] } })
  await expect.poll(async () => JSON.stringify(await server.api('/api/apps'))).toContain('gitea')
  await signIn(page, server.url, '/c/lab/guests', { user: 'pat', password })
  await mainNavigation(page).getByRole('link', { name: 'Apps' }).click()
  await menuButton(page, 'shop').click()
  await expect(page.getByRole('menuitem')).toHaveText(['View details'])
  await expect(page.getByRole('main')).not.toContainText(/gitea|ci \(104\)|dns \(101\)/i)
})
