import { expect, test } from '@playwright/test'
import type { MonitorStatus, ProblemPage, SettingsPage } from '../../src/contract/rest.gen.ts'
import { openTaskTray, trayNotices } from '../support/actionResults.ts'
import { FastClock } from '../support/clock.ts'
import {
  checkAccessibility,
  collectPageErrors,
  guestTable,
  mainNavigation,
  signIn,
  waitForPageLoad,
} from '../support/pageHelpers.ts'
import { proxmoxRequest } from '../support/proxmox.ts'
import { sendApiRequest } from '../support/send.ts'
import { serverLinks } from '../support/serverLinks.ts'
import { Server, Simulator } from '../support/stack.ts'

interface SimulatorState {
  readonly state: { readonly guests: Readonly<Record<string, { readonly status: string }>> }
}

let clock: FastClock
let lab: Simulator
let server: Server
const getGuestStatus = async (vmid: number) => (await lab.state<SimulatorState>()).state.guests[vmid]?.status

test.beforeEach(async () => {
  clock = new FastClock()
  lab = await Simulator.start('--scenario', 'three-nodes', ...clock.flags)
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], clock.settings)
  // A guest that was never seen running has not crashed.
  await expect
    .poll(async () => (await server.api<MonitorStatus>('/api/monitor/status')).clusters[0]?.lastEvaluatedAt)
    .toBeTruthy()
})

test.afterEach(async () => {
  await server?.stop()
  await lab?.stop()
})

test('reports, restarts and verifies a crashed guest, and shows the problem', {
  tag: '@journey',
}, async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await sendApiRequest(server, 'PUT', '/api/monitor/autonomy', { level: 2 })
  await signIn(page, server.url, '/c/lab/problems')
  await expect(page.getByText('No open problems')).toBeVisible()
  await lab.injectFault('guest-crash', '102')
  const notice = trayNotices(page).filter({ hasText: /stopped unexpectedly/ })
  await openTaskTray(page)
  await expect(notice).toBeVisible()
  await expect(page.getByRole('region', { name: 'Open problems' })).toContainText('(102)')
  await notice.getByRole('button', { name: 'View' }).click()
  await expect(page).toHaveURL(/\/c\/lab\/problems\/\w+/)
  await expect(page.getByRole('heading', { level: 1 })).toContainText('(102)')
  // Allow the restart only now: the notice disappears as soon as the guest is running again.
  await sendApiRequest(server, 'PUT', '/api/monitor/autonomy', { level: 3 })
  await expect(page.locator('.problem-state')).toHaveText('Resolved')
  expect(await getGuestStatus(102)).toBe('running')
  await checkAccessibility(page, 'resolved problem')
  await page.getByRole('link', { name: 'Problems' }).first().click()
  await page.getByText('Resolved problems').click()
  await expect(page.getByRole('region', { name: 'Resolved problems' })).toContainText('(102)')
  expect(pageErrors).toEqual([])
})

test('shows the same problems on every page, and silences one with a reason', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  const openSection = (name: string) => mainNavigation(page).getByRole('link', { name }).click()
  await sendApiRequest(server, 'PUT', '/api/monitor/autonomy', { level: 1 })
  await signIn(page, server.url, '/c/lab/problems')
  await expect(page.getByText('No open problems')).toBeVisible()
  await lab.injectFault('guest-oom-loop', '102', { seconds: '5' })
  await lab.injectFault('node-off', 'pve3')

  const open = page.getByRole('region', { name: 'Open problems' })
  await expect(open).toContainText('ran out of memory')
  await open.getByRole('listitem').filter({ hasText: 'Node pve3 is offline' }).getByText('Details').click()
  await expect(open.getByRole('button', { name: 'Silence… Node pve3 is offline' })).toBeVisible()
  await expect(open.getByRole('listitem')).toHaveCount(2)
  await expect(page.getByRole('main').getByText('2 open')).toBeVisible()
  await expect(mainNavigation(page).getByRole('link', { name: 'Problems' })).toHaveText('Problems 2 open')
  await expect(trayNotices(page)).toHaveCount(2)
  await checkAccessibility(page, 'problems')

  await openSection('Overview')
  await expect(page.getByTestId('health').getByRole('status')).toContainText('2 problems')
  await expect(page.getByTestId('health').getByRole('listitem')).toHaveCount(2)
  await checkAccessibility(page, 'overview with problems')
  await page.goto(`${server.url}/wall`)
  await expect(page.locator('.wall-summary')).toContainText('2 problems')

  await page.goto(`${server.url}/c/lab/nodes`)
  await expect(page.getByRole('rowheader', { name: /^pve3/ })).toContainText('Offline')
  await openSection('Guests')
  const name = guestTable(page).getByRole('rowheader', { name: /^db\b/ })
  await expect(name).toContainText('Stopped unexpectedly')
  await name.getByRole('link').click()
  const own = page.getByRole('region', { name: 'Problems' }).getByRole('listitem')
  await expect(own).toContainText('ran out of memory')
  await own.getByText('Details').click()
  await own.getByRole('button', { name: 'Silence…' }).click()
  await page.getByRole('dialog').getByLabel('Reason').fill('More memory arrives tomorrow')
  await checkAccessibility(page, 'silence dialog')
  await page.getByRole('button', { name: 'Silence problem' }).click()
  await expect(own).toContainText(/Silenced by admin until .*: More memory arrives tomorrow/)

  await own.getByRole('link', { name: /stopped unexpectedly/ }).click()
  await expect(page.getByRole('region', { name: 'History' })).toContainText('More memory arrives tomorrow')
  expect(pageErrors).toEqual([])
})

test('plans a proposed fix again and applies it after approval', async ({ page }) => {
  await sendApiRequest(server, 'PUT', '/api/monitor/autonomy', { level: 2 })
  await lab.injectFault('guest-crash', '102')
  await signIn(page, server.url, '/c/lab/problems')
  await page
    .getByRole('region', { name: 'Open problems' })
    .getByRole('link', { name: /stopped unexpectedly/ })
    .click()
  await page.getByRole('region', { name: 'Summary' }).getByRole('button', { name: 'Review fix' }).click()
  expect(await getGuestStatus(102)).toBe('stopped')
  await page.getByRole('dialog').getByRole('button', { name: 'Approve' }).click()
  await expect(page.locator('.problem-state')).toHaveText('Resolved')
  expect(await getGuestStatus(102)).toBe('running')
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true })

  test('plans a fix proposed before a server restart on the current state', async ({ page }) => {
    await sendApiRequest(server, 'PUT', '/api/monitor/autonomy', { level: 2 })
    await lab.injectFault('guest-crash', '102')
    const getProposed = async () =>
      (await server.api<ProblemPage>('/api/problems')).items.find(({ fix }) => fix.state === 'proposed')
    await expect.poll(getProposed).toBeTruthy()
    const problem = await getProposed()
    expect(problem?.fix.action).toContain('db (102)')

    await proxmoxRequest(lab, 'PUT', '/nodes/pve2/qemu/102/config', { name: 'db-renamed' })
    await server.kill()
    await server.run()
    await signIn(page, server.url, `/incidents/${problem?.incidentId}`)
    await expect(page).toHaveURL(`${server.url}/c/lab/problems/${problem?.id}`)
    const reviewButton = page.getByRole('button', { name: 'Review fix' })
    await expect(reviewButton).toBeInViewport()
    await reviewButton.tap()
    const dialog = page.getByRole('dialog')
    await expect(dialog).toContainText('db-renamed')
    expect(await getGuestStatus(102)).toBe('stopped')
    await checkAccessibility(page, 'fix approval on a phone')
    await dialog.getByRole('button', { name: 'Approve' }).tap()
    await expect(page.locator('.problem-state')).toHaveText('Resolved')
    expect(await getGuestStatus(102)).toBe('running')

    // The link of the first notification still finds the problem.
    await page.goto(`${server.url}/incidents?alert=${problem?.id}`)
    await expect(page).toHaveURL(`${server.url}/c/lab/problems/${problem?.id}`)
    await expect(page.getByRole('heading', { level: 1 })).toContainText('(102)')
    await expect(page.locator('.problem-state')).toHaveText('Resolved')
  })

  test('every link of the server opens a page without an error', async ({ page }) => {
    const pageErrors = collectPageErrors(page)
    await signIn(page, server.url, '/activity')
    // These pages need a token or parameters, and have their own tests.
    for (const { url } of serverLinks.filter(({ name }) => name !== 'Setup' && name !== 'OAuthConsent')) {
      await page.goto(server.url + url)
      await waitForPageLoad(page)
      // A link that opens a dialog hides the page behind it from assistive technology.
      const heading = page.getByRole('heading', { level: 1, includeHidden: true })
      await expect(heading, url).not.toHaveText(/Not found|Access denied/)
    }
    expect(pageErrors.filter((error) => !error.includes('404'))).toEqual([])
  })
})

test('replays the cluster before a crash and previews a runbook', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/problems')
  await expect(page.getByText('No open problems')).toBeVisible()
  const before = clock.now().toISOString()
  await sendApiRequest(server, 'PUT', '/api/monitor/autonomy', { level: 1 })
  await lab.injectFault('guest-crash', '102')
  await expect(page.getByRole('region', { name: 'Open problems' })).toContainText(/stopped unexpectedly/)
  // The page shows no time later than the browser's own, and the server's clock is ahead.
  await page.clock.setSystemTime(clock.now())
  await page.goto(`${server.url}/c/lab/past/${encodeURIComponent(before)}`)
  const pastGuest = page.locator('.replay-guests li').filter({ hasText: 'db (102)' })
  await expect(pastGuest).toContainText('Running')
  await page.goto(`${server.url}/c/lab/automation/runbooks`)
  await page.getByRole('button', { name: 'Preview run: Restart crashed VM' }).click()
  const runbook = page.getByRole('dialog', { name: 'Restart crashed VM' })
  await runbook.getByLabel('Target').selectOption('guest/102')
  await expect(runbook).toContainText('Start db (102) on pve2.')
  expect(await getGuestStatus(102)).toBe('stopped')
})

test('edits thresholds and maintenance windows, and runs a health check', async ({ page }) => {
  const clickButton = (name: string) => page.getByRole('button', { name, exact: true }).first().click()
  const settings = async () => (await server.api<SettingsPage>('/api/monitor/settings')).settings
  await signIn(page, server.url, '/settings/monitoring')
  await page.getByText('Show thresholds').click()
  await clickButton('Edit Node memory')
  await page.getByLabel('Warning (%)').fill('120')
  await clickButton('Save')
  await expect(page.getByRole('dialog')).toContainText('between 0 and 100')
  await page.getByLabel('Warning (%)').fill('70,5')
  await clickButton('Save')
  await expect(page.getByRole('dialog')).toBeHidden()
  await expect(page.getByText('Warning: 70.5%')).toBeVisible()
  await clickButton('Edit Node memory')
  await page.getByLabel('Warning (%)').fill('60')
  await page.getByRole('dialog').getByLabel('Target').selectOption('node/pve2')
  await clickButton('Save')
  await expect.poll(settings).toMatchObject({
    limits: { 'node-memory': { warning: 70.5 } },
    targets: { 'lab node/pve2': { 'node-memory': { warning: 60 } } },
  })
  await clickButton('Remove override of Node memory for lab node/pve2')
  await expect.poll(async () => (await settings()).targets).toEqual({})

  await clickButton('Add window')
  await page.getByRole('dialog').getByLabel('Target').selectOption('node/pve2')
  await page.getByRole('dialog').getByRole('button', { name: 'Start maintenance' }).click()
  await expect.poll(() => server.api('/api/monitor/windows')).toMatchObject([{ target: 'node/pve2' }])
  await clickButton('End window for node/pve2 in lab')
  await expect(page.getByText('lab: node/pve2')).toBeHidden()

  await page.getByRole('link', { name: 'Problems' }).first().click()
  await clickButton('Run health check')
  const recommendations = page.getByRole('region', { name: 'Recommendations' })
  await recommendations.getByText('No recent backup').click()
  await expect(recommendations).toContainText('has no backup')
})
