import { expect, type Page, test } from '@playwright/test'
import { FastClock } from '../support/clock.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { getClusterResources } from '../support/proxmox.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  const clock = new FastClock()
  lab = await Simulator.start('--scenario', 'three-nodes', ...clock.flags)
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], {
    ...clock.settings,
    Jarvis__Safety__ProtectedGuests__0: '100',
  })
  await server.api('/api/users', { name: 'nora', role: 'operator', password: admin.password })
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

const clickButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()
const field = (page: Page, name: string) => page.getByRole('textbox', { name, exact: true })
const getGuestStatus = async (vmid: number) =>
  (await getClusterResources(lab)).find((guest) => guest.vmid === vmid)?.status

test('policy changes apply immediately and are read-only for an operator', async ({ page, browser }) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/settings/safety')
  await expect(page.getByText(/required for updates, node reboots/)).toBeVisible()
  await checkAccessibility(page, 'safety settings')
  await page.getByLabel('New passphrase').fill('swordfish')
  await page.getByLabel('Your password').fill('not the password')
  await clickButton(page, 'Set passphrase')
  await expect(page.getByLabel('Your password')).toHaveAttribute('aria-invalid', 'true')
  await page.getByLabel('Your password').fill(admin.password)
  await clickButton(page, 'Set passphrase')
  await expect(page.getByText('A passphrase is set.')).toBeVisible()

  await page.getByRole('button', { name: 'Add rule to Protected targets' }).click()
  await field(page, 'Guest ID').fill('7')
  await clickButton(page, 'Add rule')
  await expect(page.getByText('The id of a guest must be a VMID from 100 to 999999999.')).toBeVisible()
  await checkAccessibility(page, 'invalid rule')
  await field(page, 'Guest ID').fill('104')
  await field(page, 'Reason (optional)').fill('nightly build')
  await clickButton(page, 'Add rule')
  const rows = page.getByRole('list', { name: 'Protected targets' }).getByRole('listitem')
  await expect(rows).toHaveCount(2)
  await expect(rows.filter({ hasText: 'guest 100' }).getByRole('button')).toHaveCount(0)
  await expect(server.api('/api/tools/execute', { tool: 'stop_vm', args: { guest: 104 } })).rejects.toThrow(
    /DENY_PROTECTED.*nightly build|nightly build.*DENY_PROTECTED/,
  )

  await page.getByLabel('Approval timeout (minutes)').fill('90')
  await clickButton(page, 'Save limits')
  await expect(page.getByText('approvalMinutes must be 1 to 60.')).toBeVisible()
  await page.getByLabel('Approval timeout (minutes)').fill('9')
  await clickButton(page, 'Save limits')
  await expect(page.getByText('Limits saved.')).toBeVisible()

  const context = await browser.newContext()
  const other = await context.newPage()
  await signIn(other, server.url, '/settings/safety', { user: 'nora', password: admin.password })
  await expect(other.getByText('A passphrase is set.')).toBeVisible()
  await expect(other.getByRole('list', { name: 'Protected targets' })).toContainText('nightly build')
  await expect(other.locator('.settings-section').getByRole('button')).toHaveCount(0)
  await checkAccessibility(other, 'safety settings as an operator')
  await context.close()

  await clickButton(page, 'Remove guest 104')
  await clickButton(page, 'Remove rule')
  await expect(rows).toHaveCount(1)
  expect(pageErrors).toEqual([])
})

test('an API key works for its grants until it is revoked', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/settings/keys')
  await expect(page.getByText('No API keys')).toBeVisible()
  await field(page, 'Name').fill('night')
  await page.getByRole('radio', { name: 'Operator' }).focus()
  await page.keyboard.press('Space')
  await clickButton(page, 'Add grant')
  await page.getByLabel('Tool', { exact: true }).selectOption('stop_container')
  await field(page, 'Guests').fill('103')
  await checkAccessibility(page, 'API key form')
  await clickButton(page, 'Create key')
  const secret = (await page.locator('.command-snippet pre').textContent()) ?? ''
  expect(secret).toMatch(/^jarvis_/)
  await checkAccessibility(page, 'API key secret')
  const callWithKey = (guest: number | null) =>
    fetch(`${server.url}/api/tools${guest === null ? '' : '/execute'}`, {
      headers: { authorization: `Bearer ${secret}`, 'content-type': 'application/json' },
      ...(guest !== null && {
        method: 'POST',
        body: JSON.stringify({ tool: 'stop_container', args: { guest } }),
      }),
    })
  expect((await callWithKey(null)).status).toBe(200)
  expect((await callWithKey(101)).status).toBe(202)
  expect(await getGuestStatus(101)).toBe('running')
  expect((await callWithKey(103)).status).toBe(200)
  await expect.poll(() => getGuestStatus(103)).toBe('stopped')

  await clickButton(page, 'Done')
  await expect(page.getByText(secret)).toHaveCount(0)
  const list = page.getByRole('list', { name: 'API keys' })
  await expect(list).toContainText(/Stop container on \S+ \(103\) in Lab/)
  await page.getByRole('button', { name: /^Approvals/ }).click()
  await expect(
    page.getByRole('list', { name: 'Pending approvals' }).getByRole('button', { name: 'Review' }),
  ).toBeVisible()
  await page.keyboard.press('Escape')
  await clickButton(page, 'Revoke night')
  await clickButton(page, 'Revoke key')
  await expect(page.getByText('No API keys')).toBeVisible()
  expect((await callWithKey(null)).status).toBe(401)
  await page.getByRole('button', { name: /^Approvals/ }).click()
  await expect(page.getByText('No pending approvals')).toBeVisible()
  expect(pageErrors).toEqual([])
})

test('break-glass skips approvals for one session, and any operator can see and end it', async ({
  page,
  browser,
}) => {
  const pageErrors = collectPageErrors(page)
  const context = await browser.newContext()
  const other = await context.newPage()
  await signIn(other, server.url, '/c/lab', { user: 'nora', password: admin.password })
  await signIn(page, server.url, '/c/lab/guest/102')
  await page.getByRole('button', { name: /^User menu/ }).click()
  await page.getByRole('button', { name: 'Start break-glass…' }).click()
  await field(page, 'Reason').fill('the database hangs')
  await page.getByLabel('Your password').fill('not the password')
  await clickButton(page, 'Start break-glass')
  await expect(page.getByLabel('Your password')).toHaveAttribute('aria-invalid', 'true')
  await checkAccessibility(page, 'the break-glass dialog')
  await page.getByLabel('Your password').fill(admin.password)
  await clickButton(page, 'Start break-glass')
  await expect(page.getByText(/Your actions run without approval/)).toBeVisible()
  await expect(page.getByRole('button', { name: /^User menu/ })).toBeFocused()
  await page.getByRole('button', { name: /^User menu/ }).click()
  await expect(page.getByRole('button', { name: 'Sign out' })).toBeVisible()
  await expect(page.getByText('Start break-glass…')).toHaveCount(0)
  await page.keyboard.press('Escape')
  await expect(other.getByText(/admin’s actions run without approval until/)).toContainText(
    'the database hangs',
  )
  await checkAccessibility(other, 'the break-glass banner')

  await page.getByRole('button', { name: 'Stop', exact: true }).click()
  await expect.poll(() => getGuestStatus(102)).toBe('stopped')
  await expect(page.getByRole('dialog')).toHaveCount(0)

  await clickButton(other, 'End break-glass')
  for (const openPage of [page, other]) {
    await expect(openPage.getByText('Break-glass is active.')).toHaveCount(0)
  }
  await other.goto(`${server.url}/c/lab/activity`)
  await expect(other.getByText('nora ended break-glass mode.').first()).toBeVisible()
  await context.close()
  expect(pageErrors).toEqual([])
})
