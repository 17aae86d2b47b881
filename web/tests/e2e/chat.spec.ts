import { expect, test } from '@playwright/test'
import { FastClock } from '../support/clock.ts'
import { checkAccessibility, signIn } from '../support/pageHelpers.ts'
import { getClusterResources } from '../support/proxmox.ts'
import { Server, Simulator, withoutEncoder } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  const clock = new FastClock()
  lab = await Simulator.start('--scenario', 'three-nodes', ...clock.flags)
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], {
    ...clock.settings,
    ...withoutEncoder,
  })
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

const getGuestStatuses = async () =>
  Object.fromEntries(
    (await getClusterResources(lab)).flatMap(({ vmid, status }) =>
      vmid === undefined ? [] : [[vmid, status]],
    ),
  )

test('answers a question, starts a guest and asks for approval of a shutdown', {
  tag: '@journey',
}, async ({ page }) => {
  const before = await getGuestStatuses()
  await signIn(page, server.url, '/chat')
  const log = page.getByRole('log')
  const message = page.getByLabel('Message')
  await page.getByRole('button', { name: 'Is everything all right?' }).click()
  await expect(log).toContainText('built-in')
  await expect(log).toContainText('Lab')
  await checkAccessibility(page, 'a conversation')

  await message.fill('can I start vm 105?')
  await message.press('Enter')
  await expect(log).toContainText('That was a question, so I changed nothing.')
  expect(await getGuestStatuses()).toEqual(before)
  await expect(log).toHaveAttribute('aria-busy', 'false')
  await message.fill('yes')
  await message.press('Enter')
  await expect.poll(getGuestStatuses).toEqual({ ...before, 105: 'running' })
  await expect(log).toContainText(/Started spare( \(105\))?\./)
  await expect(log).toHaveAttribute('aria-busy', 'false')

  await message.fill('please shut down vm 104')
  await message.press('Enter')
  await expect(log.getByRole('link', { name: 'View plan' })).toBeVisible()
  expect(await getGuestStatuses()).toEqual({ ...before, 105: 'running' })
  const url = page.url()
  await page.reload()
  await expect(log).toContainText('That needs your approval')
  expect(page.url()).toBe(url)
  await log.getByRole('button', { name: 'Review request' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Approve' }).click()
  await expect.poll(getGuestStatuses).toEqual({ ...before, 104: 'stopped', 105: 'running' })
  await expect(log).toContainText(/Approved by \S+\. Shut down/)
})

test('sends a message once the connection is established', async ({ page }) => {
  let release = () => {}
  const held = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route('**/hubs/chat/negotiate*', async (route) => {
    await held
    await route.continue()
  })
  await signIn(page, server.url, '/chat')
  await page.getByLabel('Message').fill('is vm 104 running?')
  await page.getByLabel('Message').press('Enter')
  await expect(page.getByRole('button', { name: 'Sending…' })).toBeVisible()
  release()
  await expect(page.getByRole('log')).toContainText('built-in')
  await expect(page.getByLabel('Message')).toHaveValue('')
  await expect(page.getByLabel('Message')).toBeFocused()
})

test('offers an unparsed change as a filled-in dialog, and runs nothing before it is submitted', async ({
  page,
}) => {
  await signIn(page, server.url, '/chat')
  const message = page.getByLabel('Message')
  await message.fill('put web on VLAN 20')
  await message.press('Enter')
  // The page is rendered again when the new conversation gets its address.
  await page.waitForURL(/\/chat\/\w+/)
  await page.getByRole('button', { name: 'Set network interface: web' }).click()

  const dialog = page.getByRole('dialog', { name: 'Set network interface' })
  await expect(dialog.getByLabel('Guest')).toHaveValue('100')
  await expect(dialog.getByLabel('VLAN')).toHaveValue('20')
  await expect(dialog.getByLabel('Device')).toHaveValue('net0')
  await expect(page.getByRole('list', { name: 'Tool calls' })).toHaveCount(0)
  await checkAccessibility(page, 'offer dialog')
  // A new interface would need a bridge. The refusal leaves the dialog open.
  const submit = dialog.getByRole('button', { name: 'Set network interface' })
  await dialog.getByLabel('Device').clear()
  await submit.click()
  await expect(dialog.getByRole('alert')).toBeVisible()
  await dialog.getByLabel('Device').fill('net0')
  await submit.click()
  await expect(page.getByRole('dialog', { name: 'Set network interface?' })).toContainText('20')
})
