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

test('a table of 5,000 guests renders only the visible rows, scrolls to the last one, sorts and filters', async ({
  page,
}) => {
  await signIn(page, server.url, '/c/fleet/guests')
  await expect(liveIndicator(page)).toHaveText('Live')
  const count = page.locator('.search-count')
  await expect(count).toHaveText(/^5,000 guests/)
  const table = page.getByRole('table', { name: 'Guests' })
  const rows = table.locator('tbody tr[aria-rowindex]')
  const links = table.locator('a[data-vmid]')

  await page.evaluate(() => window.scrollTo(0, document.documentElement.scrollHeight))

  // The header is row 1.
  await expect(rows.last()).toHaveAttribute('aria-rowindex', String(GUESTS + 1))
  expect(await rows.count()).toBeLessThan(60)
  const lastVmid = (await links.last().getAttribute('data-vmid')) ?? ''
  const lastName = (await links.last().textContent()) ?? ''

  await table.getByRole('button', { name: 'ID', exact: true }).click()
  await page.evaluate(() => window.scrollTo(0, 0))
  await expect(links.first()).toHaveAttribute('data-vmid', lastVmid)

  await page.getByRole('searchbox', { name: 'Search guests' }).fill(`${lastName} ${lastVmid}`)
  await expect(count).toHaveText(/^1 of 5,000 guests/)
  await expect(links).toHaveText([lastName])
})
