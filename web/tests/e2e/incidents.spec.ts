import { expect, test } from '@playwright/test'
import type { IncidentPage, MonitorStatus, SettingsPage } from '../../src/contract/rest.gen.ts'
import { FastClock } from '../support/clock.ts'
import { proxmoxRequest } from '../support/proxmox.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { sendApiRequest } from '../support/send.ts'
import { Server, Simulator } from '../support/stack.ts'

interface Lab {
  readonly state: { readonly guests: Readonly<Record<string, { readonly status: string }>> }
}

let clock: FastClock
let lab: Simulator
let server: Server
const stateOf = async (vmid: number) => (await lab.state<Lab>()).state.guests[vmid]?.status

test.beforeEach(async () => {
  clock = new FastClock()
  lab = await Simulator.start('--scenario', 'three-nodes', ...clock.flags)
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], clock.settings)
  // A guest that was never seen running has not crashed.
  await expect
    .poll(async () => (await server.api<MonitorStatus>('/api/monitor/status')).clusters[0]?.lookedAt)
    .toBeTruthy()
})

test.afterEach(async () => {
  await server?.stop()
  await lab?.stop()
})

test('a guest that crashes is told of, restarted and checked, and its page tells the story', {
  tag: '@journey',
}, async ({ page }) => {
  const found = collectPageErrors(page)
  await sendApiRequest(server, 'PUT', '/api/monitor/autonomy', { level: 2 })
  await signIn(page, server.url, '/c/lab')
  await expect(page.getByText('No open incidents')).toBeVisible()
  await lab.injectFault('guest-crash', '102')
  const toast = page.locator('[data-sonner-toast]').filter({ hasText: /stopped unexpectedly/ })
  await expect(toast).toBeVisible()
  await expect(page.getByRole('region', { name: 'Open incidents' })).toContainText('(102)')
  await toast.getByText('Show').click()
  await expect(page).toHaveURL(/\/c\/lab\/incidents\/\w+/)
  await expect(page.locator('article h1')).toContainText('(102)')
  // Allow the restart only now: the toast disappears as soon as the guest is running again.
  await sendApiRequest(server, 'PUT', '/api/monitor/autonomy', { level: 3 })
  await expect(page.locator('.detail-state')).toHaveText('over')
  expect(await stateOf(102)).toBe('running')
  await checkAccessibility(page, 'an incident that is over')
  await page.getByRole('link', { name: 'Incidents' }).first().click()
  await expect(page.getByRole('region', { name: 'Over' })).toContainText('(102)')
  expect(found).toEqual([])
})

test('where it may only ask, the cure is planned afresh, approved in the page, and done', async ({
  page,
}) => {
  await sendApiRequest(server, 'PUT', '/api/monitor/autonomy', { level: 2 })
  await lab.injectFault('guest-crash', '102')
  await signIn(page, server.url, '/c/lab/incidents')
  await page
    .getByRole('region', { name: 'Open' })
    .getByRole('link', { name: /stopped unexpectedly/ })
    .click()
  await page.getByRole('button', { name: 'Look at it and decide' }).click()
  expect(await stateOf(102)).toBe('stopped')
  await page.getByRole('dialog').getByRole('button', { name: 'Approve' }).click()
  await expect(page.locator('.detail-state')).toHaveText('over')
  expect(await stateOf(102)).toBe('running')
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true })

  test('a cure that was proposed in the night is planned as things are in the morning, and approved', async ({
    page,
  }) => {
    await sendApiRequest(server, 'PUT', '/api/monitor/autonomy', { level: 2 })
    await lab.injectFault('guest-crash', '102')
    const proposed = async () =>
      (await server.api<IncidentPage>('/api/incidents?state=open')).items.find((i) => i.state === 'proposed')
    await expect.poll(proposed).toBeTruthy()
    const night = await proposed()
    expect(night?.proposal?.inWords).toContain('db (102)')

    await proxmoxRequest(lab, 'PUT', '/nodes/pve2/qemu/102/config', { name: 'db-of-the-morning' })
    await server.kill()
    await server.run()
    await signIn(page, server.url, `/c/lab/incidents/${night?.id}`)
    const decide = page.getByRole('button', { name: 'Look at it and decide' })
    await expect(decide).toBeInViewport()
    await decide.tap()
    const dialog = page.getByRole('dialog')
    await expect(dialog).toContainText('db-of-the-morning')
    expect(await stateOf(102)).toBe('stopped')
    await checkAccessibility(page, 'a cure to decide on, on a phone')
    await dialog.getByRole('button', { name: 'Approve' }).tap()
    await expect(page.locator('.detail-state')).toHaveText('over')
    expect(await stateOf(102)).toBe('running')
  })
})

test('the cluster as it was before a guest stopped, and what a runbook would do to it', async ({ page }) => {
  await signIn(page, server.url, '/c/lab')
  await expect(page.getByText('No open incidents')).toBeVisible()
  const before = clock.now().toISOString()
  await sendApiRequest(server, 'PUT', '/api/monitor/autonomy', { level: 1 })
  await lab.injectFault('guest-crash', '102')
  await expect(page.locator('.panel-incidents')).toContainText(/stopped unexpectedly/)
  // The page shows no time later than the browser's own, and the server's clock is ahead.
  await page.clock.setSystemTime(clock.now())
  await page.goto(`${server.url}/c/lab/past/${encodeURIComponent(before)}`)
  const then = page.getByRole('link', { name: /db/ }).first()
  await expect(then.getByRole('img', { name: 'running' })).toBeVisible()
  await page.goto(`${server.url}/c/lab/runbooks`)
  const runbook = page.getByRole('region', { name: 'Restart crashed vm' })
  await runbook.getByText('Try it').click()
  await runbook.getByLabel('On').fill('guest/102')
  await runbook.getByRole('button', { name: 'What would it do?' }).click()
  await expect(runbook).toContainText('Start VM 102 (db) on pve2.')
  expect(await stateOf(102)).toBe('stopped')
})

test('limits, maintenance windows and rounds are seen to on the screen', async ({ page }) => {
  const press = (name: string) => page.getByRole('button', { name, exact: true }).first().click()
  const settings = async () => (await server.api<SettingsPage>('/api/monitor/settings')).settings
  await signIn(page, server.url, '/settings/monitoring')
  await press('Change the limits of node-memory')
  await page.getByLabel('Warning (%)').fill('120')
  await press('Save')
  await expect(page.getByRole('dialog')).toContainText('between 0 and 100')
  await page.getByLabel('Warning (%)').fill('70,5')
  await press('Save')
  await expect(page.getByRole('dialog')).toBeHidden()
  await expect(page.getByText('warns at 70.5 %')).toBeVisible()
  await press('Change the limits of node-memory')
  await page.getByLabel('Warning (%)').fill('60')
  await page.getByLabel('Only for').fill('node/pve2')
  await press('Save')
  await expect.poll(settings).toMatchObject({
    limits: { 'node-memory': { warning: 70.5 } },
    targets: { 'lab node/pve2': { 'node-memory': { warning: 60 } } },
  })
  await press('Take back the limits of node-memory for lab node/pve2')
  await expect.poll(async () => (await settings()).targets).toEqual({})

  await press('Add a window')
  await page.getByLabel('What (optional)').fill('node/pve2')
  await page.getByRole('dialog').getByRole('button', { name: 'Add' }).click()
  await expect.poll(() => server.api('/api/monitor/windows')).toMatchObject([{ target: 'node/pve2' }])
  await press('End the window of node/pve2 in lab')
  await expect(page.getByText('lab: node/pve2')).toBeHidden()

  await page.getByRole('link', { name: 'Incidents' }).first().click()
  await press('Make a round now')
  await expect(page.getByRole('region', { name: 'Found on rounds' })).toContainText('has no backup')
})
