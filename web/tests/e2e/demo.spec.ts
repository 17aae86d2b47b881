import { expect, type Page, test } from '@playwright/test'
import { trayNotices } from '../support/actionResults.ts'
import { FastClock } from '../support/clock.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Server, withoutEncoder } from '../support/stack.ts'

const PHONE = { width: 390, height: 844 }

let server: Server

test.use({ viewport: { width: 1280, height: 800 } })

test.beforeAll(async () => {
  server = await Server.start([], {
    ...FastClock.atNoon().settings,
    ...withoutEncoder,
    // A rolling update reads every guest, which takes long on a busy machine.
    Jarvis__Safety__PlanSeconds: '120',
    Jarvis__Demo__First: 'homelab',
    Jarvis__Demo__Showcase: 'true',
    Jarvis__Demo__SmartHome: 'false',
  })
})

test.afterAll(() => server?.stop())

const getPanel = (page: Page) => page.getByRole('region', { name: 'Try it' })
const getAssistant = (page: Page) => page.getByRole('complementary', { name: 'Assistant' })
const openAssistant = (page: Page) => page.getByRole('button', { name: 'Assistant', exact: true }).click()
const click = (page: Page, name: RegExp | string) => getPanel(page).getByRole('button', { name }).click()

/** Also checks that the page and the scenes' tiles fit their width. */
async function expectStatus(page: Page, text: string): Promise<void> {
  await expect(getPanel(page).getByRole('status')).toContainText(text)
  const tooWide = await page
    .locator('main, .scene-tile')
    .evaluateAll((all) => all.filter((box) => box.scrollWidth > box.clientWidth).map((box) => box.className))
  expect(tooWide).toEqual([])
}

/** Waits for the dialog's plan, and returns the button that approves it. */
async function expectPlanWithoutPassphrase(page: Page) {
  const dialog = page.getByRole('dialog')
  const submit = dialog.locator('button[type=submit]')
  await expect(submit).toBeEnabled()
  await expect(dialog.getByLabel(/passphrase/i)).toHaveCount(0)
  return submit
}

async function approve(page: Page, step: string): Promise<void> {
  await click(page, step)
  await (await expectPlanWithoutPassphrase(page)).click()
}

/** A replay uses other guests, so that no fix has to wait for its cooldown. */
async function playScenes(page: Page, crashed: string, backedUp: string): Promise<void> {
  await click(page, /^Crash a guest/)
  await expectStatus(page, `Jarvis restarted ${crashed}`)

  await click(page, 'Next: Break an update')
  await approve(page, 'Update ci-runner')
  await expectStatus(page, 'so Jarvis rolled it back')

  await click(page, 'Next: Fill a disk')
  await approve(page, 'Review fix')
  await expectStatus(page, `Jarvis deleted the oldest backup of ${backedUp}`)

  await click(page, 'Next: Cut the power')
  await expectStatus(page, 'Every guest and node shut down cleanly')
  await click(page, 'Restore power')
  await expectStatus(page, 'is running again with 23 guests')
  await expect(trayNotices(page).filter({ hasText: 'Shutting down' })).toHaveCount(0)
  await expect(page.getByRole('main').getByRole('alert')).toHaveCount(0)

  await click(page, 'Next: Propose a job')
  await approve(page, 'Review job')
  await expectStatus(page, 'verified 3 of 3 steps')

  await click(page, 'Next: Break a config')
  await approve(page, 'Review change')
  await expectStatus(page, 'so Jarvis undid the edit in gitea (123)')
  await expect(getPanel(page).getByText('6 of 6 done')).toBeVisible()
  await checkAccessibility(page, 'the Try it panel')
}

test('a visitor on a phone follows a link of the assistant, and needs no passphrase for updates', async ({
  page,
}) => {
  await page.setViewportSize(PHONE)
  await signIn(page, server.url, '/')
  await openAssistant(page)
  await page.getByLabel('Message').fill('open the updates page')
  await page.getByLabel('Message').press('Enter')
  await getAssistant(page)
    .getByRole('link', { name: /Updates/ })
    .first()
    .click()
  await expect(getAssistant(page)).toHaveCount(0)

  await page.getByRole('button', { name: 'Start rolling update…' }).click()
  await expect(page.getByRole('dialog').getByRole('region', { name: 'Plan' })).toContainText('will be down')
  await expectPlanWithoutPassphrase(page)
  await page.getByRole('button', { name: 'Cancel' }).click()

  const container = page.getByRole('row', { name: /^pihole/ })
  await container.getByRole('button', { name: 'Update…' }).click()
  await (await expectPlanWithoutPassphrase(page)).click()
  await expect(container).toContainText('Up to date')
})

test('a visitor plays all six scenes beside the assistant, and on a phone after a restart', async ({
  page,
}) => {
  test.slow()
  const errors = collectPageErrors(page)
  await signIn(page, server.url, '/')
  await openAssistant(page)
  await expect(getAssistant(page)).toBeVisible()
  await playScenes(page, 'jellyfin (110)', 'home-assistant (100)')
  expect(errors).toEqual([])

  await click(page, /^Cut the power/)
  await click(page, 'Reset scene')
  await expect(getPanel(page).getByText('5 of 6 done')).toBeVisible()
  await click(page, /^Cut the power/)
  await expectStatus(page, 'Every guest and node shut down cleanly')
  await server.kill()
  await server.run()
  await expectStatus(page, 'The demo was reset')

  // The browser has logged the lost connection.
  errors.length = 0
  await page.getByRole('button', { name: 'Close assistant' }).click()
  await page.setViewportSize(PHONE)
  await playScenes(page, 'grafana (126)', 'influxdb (127)')
  expect(errors).toEqual([])
})
