import { expect, type Page, test } from '@playwright/test'
import { signIn } from '../tests/support/pageHelpers.ts'
import { createPathResolver, pageRoutes } from '../tests/support/pageRoutes.ts'
import { Server, Simulator } from '../tests/support/stack.ts'
import { formatMs, percentile, reportFigure } from './figures.ts'

const FLEET = ['--scenario', 'fleet', '--nodes', '10', '--guests', '500', '--single-endpoint']
const LATENCY_SECONDS = '0.03'
const START_PATH = '/c/fleet/nowhere'
const AIM_MS = 100
const PAGE_TIMEOUT_MS = 20_000
/** The first round also downloads each page's code. */
const ROUNDS = 6

let fleet: Simulator
let server: Server

test.beforeAll(async () => {
  fleet = await Simulator.start(...FLEET)
  await fleet.injectFault('slow', '*', { seconds: LATENCY_SECONDS })
  server = await Server.start([{ key: 'fleet', name: 'Fleet', simulator: fleet }])
})

test.afterAll(async () => {
  await server?.stop()
  await fleet?.stop()
})

/**
 * Returns the milliseconds from a navigation to the first painted frame in which nothing is loading. It starts on the
 * page for unknown addresses, because the router can keep the previous page for some frames.
 */
async function timeNavigation(page: Page, path: string): Promise<number> {
  await page.evaluate((start) => history.pushState(null, '', start), START_PATH)
  const heading = page.locator('main').getByText('Page not found', { exact: true })
  return heading.evaluate(
    async (previous, { path, timeoutMs }) => {
      const isLoading = () =>
        previous.isConnected || document.querySelector('.loading, main[aria-busy="true"]') !== null
      const start = performance.now()
      history.pushState(null, '', path)
      do {
        await new Promise(requestAnimationFrame)
      } while (isLoading() && performance.now() - start < timeoutMs)
      // A task queued from an animation frame runs after that frame is painted.
      await new Promise((resolve) => setTimeout(resolve))
      return performance.now() - start
    },
    { path, timeoutMs: PAGE_TIMEOUT_MS },
  )
}

test('measures opening every page with 500 guests and 30 ms of Proxmox latency', async ({ page }) => {
  test.setTimeout(900_000)
  await signIn(page, server.url, '/c/fleet/guests')
  await page.locator('a[data-vmid]').first().waitFor()
  const resolvePath = await createPathResolver(server, 'fleet')
  const pages = pageRoutes
    .filter((route) => route.as === 'admin')
    .map(({ name, path }) => ({
      name,
      path: resolvePath(path),
      durations: [] as number[],
      errors: new Set(),
    }))
    .filter(({ path }) => path !== START_PATH)
  for (let round = 0; round < ROUNDS; round++) {
    for (const { path, durations, errors } of pages) {
      durations.push(await timeNavigation(page, path))
      for (const text of await page.locator('main [role="alert"]').allTextContents()) {
        errors.add(text.slice(0, 60))
      }
    }
  }
  const results = pages
    .map(({ name, durations: [first = Number.NaN, ...later], errors }) => ({
      name,
      first,
      p95: percentile(later, 0.95),
      errors: [...errors],
    }))
    .sort((left, right) => right.p95 - left.p95)
  const slow = results.filter(({ p95 }) => p95 > AIM_MS)
  reportFigure(`pages above ${AIM_MS} ms at p95`, `${slow.length} of ${results.length}`)
  for (const { name, first, p95, errors } of results) {
    const note = errors.length > 0 ? `, which shows "${errors.join('", "')}"` : ''
    reportFigure(`opening ${name}${note}: p95 (first)`, `${formatMs(p95)} (${formatMs(first)})`)
    expect.soft(Math.max(first, p95), `${name} finishes loading`).toBeLessThan(PAGE_TIMEOUT_MS)
  }
})
