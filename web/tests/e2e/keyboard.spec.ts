import { expect, type Locator, type Page, test } from '@playwright/test'
import { collectPageErrors, guestTable, liveIndicator } from '../support/pageHelpers.ts'
import { getClusterResources } from '../support/proxmox.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

const MAX_TAB_STOPS = 80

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

/** Returns a problem with the focus indicator, or null. A hidden input can show the focus on its label. */
const getFocusProblem = (page: Page) =>
  page.evaluate(() => {
    const focused = document.activeElement
    if (!focused || focused === document.body) {
      return 'No element has the focus'
    }
    const candidates = [focused, focused.nextElementSibling, focused.closest('label'), focused.parentElement]
    const hasIndicator = candidates.some((element) => {
      if (!element) {
        return false
      }
      const { outlineStyle, outlineWidth, boxShadow } = getComputedStyle(element)
      return (outlineStyle !== 'none' && Number.parseFloat(outlineWidth) > 0) || boxShadow !== 'none'
    })
    const inViewport = candidates.some((element) => {
      const { width = 0, height = 0, top = -1, left = -1 } = element?.getBoundingClientRect() ?? {}
      return width > 1 && height > 1 && top >= -1 && left >= -1 && top < innerHeight && left < innerWidth
    })
    const description = `${focused.tagName} ${focused.getAttribute('aria-label') ?? focused.textContent?.slice(0, 40)}`
    if (!hasIndicator) {
      return `${description} has no focus indicator`
    }
    return inViewport ? null : `${description} is focused outside the viewport`
  })

const isFocused = (target: Locator) => target.evaluate((element) => element === document.activeElement)

/** Presses Tab until the target has the focus. Every stop must have a visible focus indicator. */
async function tabTo(page: Page, target: Locator): Promise<void> {
  await expect(target).toBeAttached()
  for (let stops = 0; stops < MAX_TAB_STOPS; stops++) {
    await page.keyboard.press('Tab')
    if (await isFocused(target)) {
      expect(await getFocusProblem(page)).toBeNull()
      return
    }
    const onBody = await page.evaluate(() => document.activeElement === document.body)
    if (!onBody) {
      expect(await getFocusProblem(page)).toBeNull()
    }
  }
  throw new Error(`${target} was not reached in ${MAX_TAB_STOPS} presses of Tab`)
}

async function openWithPalette(page: Page, query: string) {
  await page.keyboard.press('Control+k')
  await expect(page.getByRole('combobox', { name: 'Search', exact: true })).toBeFocused()
  await page.keyboard.type(query)
  await expect(page.getByRole('listbox', { name: 'Results' }).getByRole('option').first()).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('combobox', { name: 'Search', exact: true })).toHaveCount(0)
}

test('signs in, opens a chart and the settings, and signs out without a mouse', async ({ page }) => {
  const errors = collectPageErrors(page)
  const guest = (await getClusterResources(lab)).find(
    (row) => row.type === 'qemu' && row.status === 'running',
  )
  await page.goto(server.url)
  await tabTo(page, page.getByLabel('User', { exact: true }))
  await page.keyboard.type(admin.user)
  await tabTo(page, page.getByLabel('Password'))
  await page.keyboard.type(admin.password)
  await page.keyboard.press('Enter')
  await expect(liveIndicator(page)).toHaveText('Live')

  const search = page.getByRole('searchbox', { name: 'Search guests' })
  await page.keyboard.press('/')
  await expect(search).toBeFocused()
  expect(await getFocusProblem(page)).toBeNull()
  await page.keyboard.type(String(guest?.vmid))
  await tabTo(page, guestTable(page).getByRole('link', { name: guest?.name ?? '', exact: true }))
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(`${server.url}/c/lab/guest/${guest?.vmid}`)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(`${guest?.name} (${guest?.vmid})`)

  const range = page.getByRole('group', { name: /range/i })
  await tabTo(page, range.getByRole('radio', { name: 'hour' }))
  await page.keyboard.press('ArrowRight')
  await expect(range.getByRole('radio', { name: 'day' })).toBeChecked()
  await expect(range.getByRole('radio', { name: 'day' })).toBeFocused()
  expect(await getFocusProblem(page)).toBeNull()
  await expect(
    page
      .getByRole('slider')
      .or(page.getByText(/^No (data|history)/))
      .first(),
  ).toBeVisible()

  await openWithPalette(page, 'settings')
  await expect(page).toHaveURL(/\/settings/)
  await tabTo(page, page.getByRole('navigation', { name: 'Settings' }).getByRole('link', { name: 'Account' }))
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(`${server.url}/settings/account`)
  await expect(page.getByRole('heading', { name: 'Sessions' })).toBeVisible()

  const menu = page.getByRole('button', { name: /^User menu/ })
  await tabTo(page, menu)
  await page.keyboard.press('Enter')
  await tabTo(page, page.getByRole('button', { name: 'Sign out' }))
  await page.keyboard.press('Escape')
  await expect(menu).toBeFocused()
  await page.keyboard.press('Enter')
  await tabTo(page, page.getByRole('button', { name: 'Sign out' }))
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { name: 'Sign in' })).toBeVisible()
  expect(errors).toEqual([])
})
