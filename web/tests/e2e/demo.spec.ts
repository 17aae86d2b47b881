import { expect, test } from '@playwright/test'
import { FastClock } from '../support/clock.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Server } from '../support/stack.ts'

let server: Server

test.beforeAll(async () => {
  server = await Server.start([], {
    ...new FastClock().settings,
    Jarvis__Demo__First: 'homelab',
    Jarvis__Demo__Showcase: 'true',
    Jarvis__Demo__SmartHome: 'false',
  })
})

test.afterAll(() => server?.stop())

test('a visitor plays all five scenes without any setup', async ({ page }) => {
  const errors = collectPageErrors(page)
  const panel = page.getByRole('region', { name: 'Try it' })
  const status = panel.getByRole('status')
  const click = (name: RegExp | string) => panel.getByRole('button', { name }).click()
  const approve = async (step: string) => {
    await click(step)
    const dialog = page.getByRole('dialog')
    const submit = dialog.locator('button[type=submit]')
    await expect(submit).toBeEnabled()
    await expect(dialog.getByLabel(/passphrase/i)).toHaveCount(0)
    await submit.click()
  }
  await signIn(page, server.url, '/')

  await click(/^Crash a guest/)
  await expect(status).toContainText('Jarvis restarted jellyfin (110)')

  await click('Next: Break an update')
  await approve('Update vaultwarden')
  await expect(status).toContainText('so Jarvis rolled it back')

  await click('Next: Fill a disk')
  await approve('Review fix')
  await expect(status).toContainText('Jarvis deleted the oldest backup of home-assistant (100)')

  await click('Next: Cut the power')
  await expect(status).toContainText('Every guest and node shut down cleanly')
  await click('Restore power')
  await expect(status).toContainText('is running again with 23 guests')

  await click('Next: Propose a job')
  await approve('Review job')
  await expect(status).toContainText('verified 3 of 3 steps')
  await expect(panel.getByText('5 of 5 done')).toBeVisible()
  await checkAccessibility(page, 'the Try it panel')

  await click('Reset scene')
  await expect(panel.getByText('4 of 5 done')).toBeVisible()
  expect(errors).toEqual([])
})
