import { expect, type Page, test } from '@playwright/test'
import { FastClock } from '../support/clock.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Server, withoutEncoder } from '../support/stack.ts'

const FILE = '/etc/gitea/app.ini'
const FILE_PAGE = `/c/demo/guest/123/files/${encodeURIComponent(FILE)}`

let server: Server

test.beforeAll(async () => {
  server = await Server.start([], {
    ...FastClock.atNoon().settings,
    ...withoutEncoder,
    Jarvis__Demo__First: 'homelab',
    Jarvis__Demo__Showcase: 'true',
    Jarvis__Demo__SmartHome: 'false',
  })
})

test.afterAll(() => server?.stop())

const getContent = (page: Page) => page.getByLabel(`Content of ${FILE}`)
const getHistory = (page: Page) => page.getByRole('region', { name: 'Changes inside the guest' })
const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()

const openTab = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Guest sections' }).getByRole('link', { name }).click()

async function replaceText(page: Page, from: string, to: string): Promise<void> {
  const editor = page.getByRole('textbox', { name: `Content of ${FILE}` })
  await editor.fill((await editor.inputValue()).replace(from, to))
}

test('an operator edits a file in a guest, and undoes the change from its history', async ({ page }) => {
  const errors = collectPageErrors(page)
  await signIn(page, server.url, '/c/demo/guest/123')
  await openTab(page, 'Files')
  for (const name of [/^\/etc/, 'gitea/', 'app.ini']) {
    await page.getByRole('main').getByRole('link', { name }).click()
  }
  await click(page, 'Edit file')

  await replaceText(page, 'PASSWD', 'SECRET')
  await expect(page.getByText('This line is locked')).toBeVisible()
  await replaceText(page, 'SECRET', 'PASSWD')
  await replaceText(page, 'FILE_MAX_SIZE = 50', 'FILE_MAX_SIZE = 512')
  await openTab(page, 'Tasks')
  await page
    .getByRole('dialog', { name: 'Discard your edits?' })
    .getByRole('button', { name: 'Cancel' })
    .click()
  await checkAccessibility(page, 'the editor of a guest’s file')
  await click(page, 'Review change')

  const dialog = page.getByRole('dialog')
  await expect(dialog.locator('[data-kind="added"]')).toHaveText('+FILE_MAX_SIZE = 512')
  await expect(dialog).toContainText('systemctl reload-or-restart gitea')
  await checkAccessibility(page, 'the plan of a change inside a guest')
  await click(page, 'Apply change')
  await expect(page.getByRole('button', { name: 'Edit file' })).toBeVisible()
  await expect(getContent(page)).toContainText('FILE_MAX_SIZE = 512')
  await expect(page.locator('body')).not.toContainText('simulated-database-password')

  await page.getByRole('link', { name: 'View change' }).click()
  const change = getHistory(page).getByRole('listitem').last()
  await expect(change).toContainText('Verified')
  await change.getByText('Details').click()
  await expect(change.getByRole('region', { name: 'Output' })).toContainText(FILE)
  await checkAccessibility(page, 'the history of the changes inside a guest')
  await change.getByRole('button', { name: 'Undo change' }).click()
  await expect(dialog.locator('[data-kind="removed"]')).toHaveText('-FILE_MAX_SIZE = 512')
  await dialog.getByRole('button', { name: 'Undo change' }).click()
  await expect(change).toContainText('Undone')

  await page.goto(server.url + FILE_PAGE)
  await expect(getContent(page)).toHaveText(/FILE_MAX_SIZE = 50\s*$/)
  expect(errors).toEqual([])
})

test('on a phone, a long plan starts at its top and wraps, and a failed edit stays in the editor', async ({
  page,
}) => {
  const added = [`[${'x'.repeat(300)}`, ...Array.from({ length: 40 }, (_, index) => `KEY_${index} = 1`)]
  await page.setViewportSize({ width: 390, height: 844 })
  await signIn(page, server.url, FILE_PAGE)
  await click(page, 'Edit file')
  await replaceText(page, '[server]', `[server]\n${added.join('\n')}`)
  await click(page, 'Review change')

  const dialog = page.getByRole('dialog')
  await expect(dialog.locator('[data-kind="added"] code')).toHaveText(added)
  await expect(dialog.getByRole('heading')).toBeInViewport()
  await expect(dialog.getByRole('button', { name: 'Apply change' })).not.toBeInViewport()
  expect(await dialog.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0)
  await click(page, 'Apply change')

  await expect(page.getByText('The earlier files were restored.').first()).toBeVisible()
  await expect(getContent(page)).toHaveValue(/KEY_39/)
  await click(page, 'Discard edits')
  await expect(getContent(page)).toHaveText(/^\[server]\s*HTTP_PORT/)
})
