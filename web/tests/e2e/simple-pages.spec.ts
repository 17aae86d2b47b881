import { expect, type Page, test } from '@playwright/test'
import { checkAccessibility, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'homelab')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

const map = (page: Page) => page.getByRole('region', { name: 'Cluster map' })

test('the map names the guests, and the globe is remembered', async ({ page }) => {
  await signIn(page, server.url, '/c/lab')
  await expect(map(page).getByRole('link', { name: /^immich \(111\)/ })).toBeVisible()
  await expect(page.getByRole('img', { name: 'CPU usage in the last 24 hours', exact: true })).toBeVisible()
  await expect(page.getByRole('link', { name: 'Weekly report' })).toBeVisible()
  await checkAccessibility(page, 'the overview')
  await map(page).getByRole('radio', { name: 'Globe' }).check({ force: true })
  await page.reload()
  await expect(map(page).getByRole('img', { name: /guests running/ })).toBeVisible()
})

test('Down leaves the guest search, and a phone shows the state before few actions', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/guests')
  await page.getByRole('searchbox', { name: 'Search guests' }).fill('immich')
  await expect(page.getByRole('rowheader')).toHaveCount(1)
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { name: 'immich', level: 1 })).toBeVisible()

  await page.setViewportSize({ width: 390, height: 844 })
  const buttons = page.locator('.guest-buttons').getByRole('button')
  await expect(buttons).toHaveText([/Console/, 'Shut down', /More/])
  const state = await page.getByText(/CPU .* · Memory/).boundingBox()
  expect(state?.y).toBeLessThan((await buttons.first().boundingBox())?.y ?? 0)
  await page.getByRole('button', { name: 'More actions' }).click()
  await expect(page.getByRole('menuitem', { name: 'Migrate…' })).toBeVisible()
  await checkAccessibility(page, 'the guest page on a phone')
})

test('the approval button is red only for a destructive action', async ({ page }) => {
  await signIn(page, server.url, '/c/lab')
  for (const [tool, title, style] of [
    ['restart_vm', /^Reboot immich \(111\)/, /btn-strong/],
    ['stop_vm', /^Force stop immich \(111\)/, /btn-danger/],
  ] as const) {
    const { approval } = await server.api<{ approval: { id: string } }>('/api/tools/execute', {
      tool,
      args: { guest: 111 },
    })
    await page.goto(`${server.url}/approvals/${approval.id}`)
    await page.getByRole('button', { name: 'Approve or deny…' }).click()
    const dialog = page.getByRole('dialog', { name: title })
    await expect(dialog).toContainText('Affectsimmich (111)')
    await expect(dialog.getByRole('button', { name: 'Approve' })).toHaveClass(style)
  }
})

test('a schedule starts a container with the tool for containers, and offers no door lock', async ({
  page,
}) => {
  await signIn(page, server.url, '/c/lab/automation')
  await page.getByRole('button', { name: 'Create schedule' }).click()
  const action = page.getByLabel('Action', { exact: true })
  await expect(action.locator('optgroup[label="Common actions"] option')).toHaveCount(9)
  await expect(action).not.toContainText(/door|thermostat/i)
  await action.selectOption({ label: 'Start guest' })
  await page.getByLabel('Guest', { exact: true }).selectOption({ label: 'grafana (126)' })
  await expect(action).toHaveValue('start_container')
  await expect(action).not.toContainText('Pause VM')
})
