import { expect, type Page, test } from '@playwright/test'
import { trayNotices } from '../support/actionResults.ts'
import { FastClock } from '../support/clock.ts'
import {
  checkAccessibility,
  collectPageErrors,
  liveIndicator,
  mainNavigation,
  openSection,
  signIn,
  waitForPageLoad,
} from '../support/pageHelpers.ts'
import { getClusterResources } from '../support/proxmox.ts'
import { Server, Simulator } from '../support/stack.ts'

const SECTIONS = ['Guests', 'Nodes', 'Storage', 'Backups', 'Updates', 'Problems', 'Activity', 'Automation']

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  const clock = new FastClock()
  lab = await Simulator.start('--scenario', 'three-nodes', ...clock.flags)
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], clock.settings)
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

const openOverview = async (page: Page) => {
  await signIn(page, server.url)
  await expect(liveIndicator(page)).toHaveText('Live')
  await expect(page.getByTestId('health')).toBeVisible()
}
const firstResult = (page: Page) => page.getByRole('listbox', { name: 'Results' }).getByRole('option').first()

test('opens a guest with the keyboard and lists the shortcuts', async ({ page }) => {
  const errors = collectPageErrors(page)
  await openOverview(page)
  const guest = (await getClusterResources(lab)).find((row) => row.type === 'qemu' && row.template !== 1)
  await page.keyboard.press('Control+k')
  await expect(page.getByRole('combobox', { name: 'Search', exact: true })).toBeFocused()
  await page.keyboard.type(`${guest?.vmid}`)
  await expect(firstResult(page)).toContainText(guest?.name ?? '')
  await checkAccessibility(page, 'palette')
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(`${server.url}/c/lab/guest/${guest?.vmid}`)
  await page.keyboard.press('?')
  await expect(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible()
  await checkAccessibility(page, 'shortcut list')
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await page.keyboard.press('g')
  await page.keyboard.press('f')
  await expect(page).toHaveURL(`${server.url}/c/lab/activity`)
  await page.keyboard.press('/')
  await expect(page.getByRole('searchbox', { name: 'Search guests' })).toBeFocused()
  expect(errors).toEqual([])
})

test.describe('on a slow connection', () => {
  // A service worker would fetch the chunk without passing through `page.route`.
  test.use({ serviceWorkers: 'block' })

  test('keeps text that is typed while the palette loads', async ({ page }) => {
    let releaseChunk = () => {}
    const chunkReleased = new Promise<void>((resolve) => {
      releaseChunk = resolve
    })
    await page.route(/\/CommandPalette-[^/]*\.js$/, async (route) => {
      await chunkReleased
      await route.continue()
    })
    await openOverview(page)
    await page.keyboard.press('Control+k')
    await page.keyboard.type('keyboard ')
    const field = page.getByRole('combobox', { name: 'Search', exact: true })
    await expect(field).toHaveCount(0)
    releaseChunk()
    await expect(field).toBeFocused()
    await page.keyboard.type('shortcuts')
    await expect(field).toHaveValue('keyboard shortcuts')
    await expect(firstResult(page)).toContainText('Keyboard shortcuts')
  })
})

test('the rail opens each section, and the assistant stays open across pages', async ({ page }) => {
  const errors = collectPageErrors(page)
  await openOverview(page)
  const assistant = page.getByRole('banner').getByRole('button', { name: 'Assistant' })
  await assistant.click()
  for (const section of SECTIONS) {
    const link = mainNavigation(page).getByRole('link', { name: section })
    await openSection(page, section)
    await expect(page).toHaveURL(`${server.url}/c/lab/${section.toLowerCase()}`)
    await expect(link).toHaveAttribute('aria-current', 'page')
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
  }
  await expect(assistant).toHaveAttribute('aria-expanded', 'true')
  await expect(mainNavigation(page).getByRole('link', { name: /^(Home|Cameras)/ })).toHaveCount(0)
  expect(errors).toEqual([])
})

test('the palette opens a dialog', async ({ page }) => {
  await openOverview(page)
  await page.keyboard.press('Control+k')
  await page.keyboard.type('new container')
  await expect(firstResult(page)).toContainText('Create container')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog', { name: /^Create container/ })).toBeVisible()
})

test('the palette finds a setting by its name, and a section of the manual', async ({ page }) => {
  await openOverview(page)
  await page.keyboard.press('Control+k')
  await page.keyboard.type('smtp')
  await page.getByRole('option', { name: /^Settings: Notifications/ }).click()
  await expect(page).toHaveURL(`${server.url}/settings/notifications`)
  await page.keyboard.press('Control+k')
  await page.keyboard.type('reverse proxy')
  await page.getByRole('option', { name: /Use a reverse proxy/ }).click()
  await expect(page.getByRole('heading', { name: 'Use a reverse proxy' })).toBeInViewport()
  await checkAccessibility(page, 'manual')
})

test('has no accessibility violations in any theme', async ({ page }) => {
  await openOverview(page)
  for (const scheme of ['dark', 'light']) {
    for (const accent of ['amber', 'cyan', 'green', 'purple', 'red']) {
      await page.getByRole('button', { name: /^User menu/ }).click()
      await page.getByRole('radio', { name: scheme, exact: true }).check({ force: true })
      await page.getByRole('radio', { name: accent, exact: true }).check({ force: true })
      await checkAccessibility(page, `${scheme} ${accent}`)
      await page.keyboard.press('Escape')
    }
  }
})

test('shows a notice for a failure and removes it after the recovery', async ({ page }) => {
  await openOverview(page)
  const lastNode = Object.keys(lab.ready.fingerprints).at(-1) ?? ''
  const fault = await lab.injectFault('node-hang', lastNode)
  // The monitor’s alert replaces the notice of the first event.
  const notice = trayNotices(page).filter({ hasText: new RegExp(`${lastNode} (is|went) offline`) })
  await expect(notice).toBeVisible()
  await checkAccessibility(page, 'notice')
  await lab.clearFault(fault)
  await expect(notice).toHaveCount(0)
})

test('shows a wall display without controls, and only with a session', async ({ page }) => {
  await page.goto(`${server.url}/wall`)
  await expect(page.getByText('This display is not signed in')).toBeVisible()
  await checkAccessibility(page, 'wall display without a session')
  await openOverview(page)
  await page.setViewportSize({ width: 1920, height: 1080 })
  await page.goto(`${server.url}/wall`)
  await expect(page.locator('.wall-summary')).toContainText(/\w+/)
  await expect(page.getByText('Busiest nodes').or(page.getByText('Fullest storage'))).toBeVisible()
  await expect(page.locator('.wall').locator('button, a, input')).toHaveCount(0)
  await checkAccessibility(page, 'wall')
  const tooSmall = await page
    .locator('.wall')
    .evaluate((wall) =>
      [...wall.querySelectorAll('p, li, dt, dd span, h2, time')]
        .filter(
          (element) =>
            element.textContent !== '' && Number.parseFloat(getComputedStyle(element).fontSize) < 18,
        )
        .map((element) => element.textContent),
    )
  expect(tooSmall).toEqual([])
})

test('removes a wall display’s token from the URL', async ({ page }) => {
  const requests: string[] = []
  page.on('request', (request) => requests.push(request.url()))
  await page.goto(`${server.url}/wall#not-a-token-of-this-server`)
  await expect(page.getByText('This display is not signed in')).toBeVisible()
  expect(page.url()).toBe(`${server.url}/wall`)
  expect(requests.filter((url) => url.includes('not-a-token'))).toEqual([])
})

test('fits a phone and has touch-sized controls', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openOverview(page)
  for (const section of ['Overview', 'Guests', 'Nodes', 'Problems', 'Storage', 'Activity']) {
    if (section === 'Storage' || section === 'Activity') {
      await mainNavigation(page).getByRole('button', { name: 'More' }).click()
      await page.getByRole('dialog', { name: 'More' }).getByRole('link', { name: section }).click()
    } else {
      await mainNavigation(page).getByRole('link', { name: section }).click()
    }
    await waitForPageLoad(page)
    expect(await page.evaluate(() => document.documentElement.scrollWidth), section).toBeLessThanOrEqual(390)
    const tooSmall = await page
      .locator('button:visible, a:visible:not(.skip-link), select:visible')
      .evaluateAll((elements) =>
        elements
          .filter((element) => element.getBoundingClientRect().height < 40)
          .map((element) => element.getAttribute('aria-label') ?? element.textContent),
      )
    expect(tooSmall, section).toEqual([])
  }
})

test('shows the offline page without a server, and recovers automatically', async ({ page }) => {
  await openOverview(page)
  await page.evaluate(async () => void (await navigator.serviceWorker.ready))
  await server.kill()
  await page.goto(`${server.url}/c/lab`)
  await expect(page.getByRole('heading', { name: 'Jarvis cannot be reached' })).toBeVisible()
  await checkAccessibility(page, 'offline page')
  await server.run()
  await expect(liveIndicator(page)).toHaveText('Live')
})
