import AxeBuilder from '@axe-core/playwright'
import { expect, type Page } from '@playwright/test'
import { admin } from './stack.ts'

export async function signIn(page: Page, url: string, path = '/', account = admin): Promise<void> {
  await page.goto(url + path)
  await page.getByLabel('User', { exact: true }).fill(account.user)
  await page.getByLabel('Password').fill(account.password)
  await page.getByRole('button', { name: 'Sign in' }).click()
  await passStartupChecks(page)
}

/** Waits for the dashboard, and continues past a failed startup check. */
export async function passStartupChecks(page: Page): Promise<void> {
  const dashboard = liveIndicator(page)
  const continueButton = page.getByRole('button', { name: 'Continue anyway' })
  await expect(dashboard.or(continueButton)).toBeVisible()
  // Find and click in one step, because the button disappears as soon as the check passes.
  await continueButton.evaluateAll((buttons: HTMLButtonElement[]) => buttons[0]?.click())
  await expect(dashboard).toBeVisible()
}

/** Waits until the page’s code and data have loaded. */
export async function waitForPageLoad(page: Page): Promise<void> {
  await expect(page.locator('main').first()).toBeVisible()
  await expect(page.locator('main[aria-busy="true"]')).toHaveCount(0)
  await expect(page.locator('.loading')).toHaveCount(0)
}

export const liveIndicator = (page: Page) => page.getByTestId('live')

/** Collects page errors, except the browser’s own messages about failed requests. */
export function collectPageErrors(page: Page): string[] {
  const found: string[] = []
  page.on('pageerror', (error) => found.push(error.message))
  page.on('console', (message) => {
    if (
      message.type() === 'error' &&
      !/Failed to load resource|WebSocket connection to/.test(message.text())
    ) {
      found.push(message.text())
    }
  })
  return found
}

export interface GuestListRow {
  readonly vmid: string
  readonly state: string
  readonly text: string
}

export const guestTable = (page: Page) => page.getByRole('table', { name: 'Guests' })

export const mainNavigation = (page: Page) => page.getByRole('navigation', { name: 'Main' })

const SIDEBAR_GROUPS: Readonly<Record<string, readonly string[]>> = {
  Datacenter: ['Nodes', 'Storage', 'Power', 'HA and replication', 'Capacity'],
  Maintenance: ['Updates', 'Automation'],
}

/** Opens a page from the sidebar, through its group if that is closed. */
export async function openSection(page: Page, name: string): Promise<void> {
  const link = mainNavigation(page).getByRole('link', { name })
  const [group] = Object.entries(SIDEBAR_GROUPS).find(([, pages]) => pages.includes(name)) ?? []
  if (group !== undefined) {
    await link.or(mainNavigation(page).getByRole('link', { name: group })).click()
  }
  await link.click()
}

/** Reads the guest table of the selected cluster, after opening it if necessary. The table must not be virtualized. */
export async function readGuestList(page: Page): Promise<ReadonlyMap<number, GuestListRow>> {
  if (!new URL(page.url()).pathname.endsWith('/guests')) {
    await mainNavigation(page).getByRole('link', { name: 'Guests' }).click()
  }
  await expect(guestTable(page).getByRole('rowheader').first()).toBeVisible()
  const rows = await guestTable(page).evaluate((table: HTMLTableElement) => {
    const statusIndex = [...(table.tHead?.rows[0]?.cells ?? [])].findIndex((cell) =>
      cell.textContent?.includes('Status'),
    )
    return [...table.querySelectorAll<HTMLAnchorElement>('tbody th a[href*="/guest/"]')].map((link) => ({
      vmid: /\/guest\/(\d+)/.exec(link.href)?.[1] ?? '',
      state: link.closest('tr')?.cells[statusIndex]?.textContent?.trim().toLowerCase() ?? '',
      text: link.closest('tr')?.textContent ?? '',
    }))
  })
  return new Map(rows.map((row) => [Number(row.vmid), row]))
}

/** Waits for animations to end, and fails on any violation that axe finds. */
export async function checkAccessibility(page: Page, where: string): Promise<void> {
  await page.evaluate(async () => {
    const ending = document.getAnimations().filter((a) => a.effect?.getComputedTiming().endTime !== Infinity)
    await Promise.allSettled(ending.map((animation) => animation.finished))
  })
  // Legacy mode skips the extra page that axe opens for frames, which the app does not use.
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] })
  const { violations } = await axe.analyze()
  const found = violations.flatMap((rule) => rule.nodes.map((node) => `${rule.id}: ${node.html}`))
  expect(found, where).toEqual([])
}

/** Opens a console from the header of a guest's page. */
export async function openConsole(page: Page, name: 'Graphical console' | 'Text console'): Promise<void> {
  await page.getByRole('button', { name: 'Console', exact: true }).click()
  await page.getByRole('menuitem', { name }).click()
}
