import { expect, type Page, test } from '@playwright/test'
import { FastClock } from '../support/clock.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator, withoutEncoder } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.use({ timezoneId: 'Europe/Berlin' })

test.beforeEach(async () => {
  const clock = new FastClock()
  lab = await Simulator.start('--scenario', 'three-nodes', ...clock.flags)
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], {
    ...clock.settings,
    ...withoutEncoder,
  })
})

test.afterEach(async () => {
  await server?.stop()
  await lab?.stop()
})

async function say(page: Page, text: string, answer: string) {
  await page.getByLabel('Message').fill(text)
  await page.getByRole('button', { name: 'Send' }).click()
  await expect(page.getByRole('log')).toContainText(answer)
  await expect(page.getByRole('log')).toHaveAttribute('aria-busy', 'false')
}

for (const [size, viewport] of [
  ['desktop', { width: 1440, height: 900 }],
  ['phone', { width: 390, height: 844 }],
] as const) {
  test(`sets a standing request and receives its report on a ${size}`, async ({ page }) => {
    const pageErrors = collectPageErrors(page)
    await page.setViewportSize(viewport)
    await signIn(page, server.url, '/chat')
    await say(page, 'how is cache?', 'cache (103) is running')
    await say(page, 'tell me if its memory goes over 90 % before Monday', '00:00. The report will appear')
    await say(page, 'every Sunday, tell me what needs attention', 'every Sunday at 09:00')
    await say(page, 'remind me in 2 hours to swap the tape', 'Set a reminder')

    await page.getByRole('link', { name: 'Automation → Standing requests' }).first().click()
    const list = page.getByRole('table', { name: 'Standing requests' })
    await expect(list).toContainText('Reminder: Swap the tape')
    await expect(list).toContainText(/The peak was [\d.]+% memory usage/)
    await checkAccessibility(page, 'the list of standing requests')
    await list.getByRole('button', { name: /^Cancel reminder/ }).click()
    await expect(list).not.toContainText('Swap the tape')
    await list.getByRole('button', { name: /^Cancel request: Report every/ }).click()
    await expect(list).not.toContainText('every Sunday')

    await list.getByRole('link', { name: 'Report if the memory usage of cache (103) goes over 90%' }).click()
    await lab.injectFault('guest-load', '103', { memory: '94' })
    await expect(page.getByRole('log')).toContainText(
      'The memory usage of cache (103) is 94%, which is over 90%.',
    )

    await page.getByRole('link', { name: 'Automation → Standing requests' }).first().click()
    await expect(page.getByText('No standing requests')).toBeVisible()
    expect(pageErrors).toEqual([])
  })
}
