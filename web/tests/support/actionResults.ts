import { expect, type Locator, type Page } from '@playwright/test'

/** Long enough for a Proxmox task in the simulator. */
const RESULT_TIMEOUT_MS = 60_000

export const taskTray = (page: Page): Locator => page.locator('[aria-label="Task tray"]')

/** The entry of an action that this user started, found by its title or any other text in it. */
export const actionEntry = (page: Page, text: string | RegExp): Locator =>
  page.locator('[data-tray-entry="task"]').filter({ hasText: text })

/** The tray's notices of problems, approvals and visitors. The closed tray shows only the newest. */
export const trayNotices = (page: Page): Locator => page.locator('[data-tray-entry="notice"]')

/** Waits until the dashboard reports an action's result, such as "Started web (101)" or "Could not start web (101)". */
export async function expectActionResult(
  page: Page,
  text: string | RegExp,
  { timeout = RESULT_TIMEOUT_MS }: { readonly timeout?: number } = {},
): Promise<void> {
  await expect(actionEntry(page, text).first()).toBeAttached({ timeout })
}

export async function openTaskTray(page: Page): Promise<void> {
  const toggle = taskTray(page).getByRole('button', { name: /^Tasks/ })
  if ((await toggle.getAttribute('aria-expanded')) === 'false') {
    await toggle.click()
  }
}

/** Returns an action's entry with its buttons and links on screen. */
export async function openActionEntry(page: Page, text: string | RegExp): Promise<Locator> {
  await expectActionResult(page, text)
  await openTaskTray(page)
  return actionEntry(page, text).first()
}
