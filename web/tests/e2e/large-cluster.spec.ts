import { expect, test } from '@playwright/test'
import { liveIndicator, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'

const GUESTS = 5_000

let simulator: Simulator
let server: Server

test.beforeAll(async () => {
  simulator = await Simulator.start(
    '--scenario',
    'fleet',
    '--nodes',
    '40',
    '--guests',
    String(GUESTS),
    '--single-endpoint',
  )
  server = await Server.start([{ key: 'fleet', name: 'Fleet', simulator }])
})

test.afterAll(async () => {
  await server?.stop()
  await simulator?.stop()
})

test('a list of 5,000 guests renders only the visible rows and scrolls to the last one', async ({ page }) => {
  await signIn(page, server.url)
  await expect(liveIndicator(page)).toHaveText('Live')
  await expect(page.getByText('5,000 guests')).toBeVisible()
  const list = page.getByRole('listbox', { name: 'Guests' })

  await list.evaluate((box) => {
    box.scrollTop = box.scrollHeight
  })

  await expect(list.locator('.guest').last()).toHaveAttribute('aria-posinset', String(GUESTS))
  expect(await list.locator('.guest').count()).toBeLessThan(60)
})
