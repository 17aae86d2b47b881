import { expect, type Page, test } from '@playwright/test'
import { liveIndicator, signIn } from '../tests/support/pageHelpers.ts'
import { Server, Simulator } from '../tests/support/stack.ts'
import { traceMainThread, type MainThreadStats } from '../tests/support/trace.ts'

const GUESTS = 5_000
/** Deltas come every 10 s, so each pass sees at least one. */
const WATCHED = 11_000
/** An odd number, so that one of them is in the middle. */
const PASSES = 5

let fleet: Simulator
let server: Server

test.beforeAll(async () => {
  fleet = await Simulator.start(
    '--scenario',
    'fleet',
    '--nodes',
    '40',
    '--guests',
    String(GUESTS),
    '--single-endpoint',
  )
  server = await Server.start([{ key: 'fleet', name: 'Fleet', simulator: fleet }])
})

test.afterAll(async () => {
  await server?.stop()
  await fleet?.stop()
})

const ms = (value: number) => `${value.toFixed(value < 10 ? 1 : 0)} ms`
const figure = (what: string, value: string, bound: string) =>
  test.info().annotations.push({ type: 'figure', description: [what, value, bound].join('\t') })

async function seen(page: Page) {
  await signIn(page, server.url)
  await expect(liveIndicator(page)).toHaveText('Live', { timeout: 60_000 })
  await expect(page.getByText(`${GUESTS.toLocaleString('en')} guests`)).toBeVisible()
  await page.waitForTimeout(3_000)
}

interface Passes {
  /** Of all passes, the share of the time in which the main thread was at work. */
  readonly busy: number
  /** The longest task by processor time, of the pass in the middle. */
  readonly longest: number
  /** The longest task by the clock, of the calmest pass: other work on the machine only ever adds to it. */
  readonly held: number
}

async function passes(page: Page, meanwhile: () => Promise<unknown>): Promise<Passes> {
  const all: MainThreadStats[] = []
  for (let pass = 0; pass < PASSES; pass++) {
    all.push(await traceMainThread(page, meanwhile))
  }
  test.info().annotations.push({ type: 'measured', description: JSON.stringify(all) })
  const sorted = all.map(({ longestTaskCpuMs: longest }) => longest).sort((a, b) => a - b)
  return {
    busy: all.reduce((total, { busyFraction: busy }) => total + busy, 0) / PASSES,
    longest: sorted[(PASSES - 1) / 2] as number,
    held: Math.min(...all.map(({ longestTaskWallMs: held }) => held)),
  }
}

const longestTask = (what: string, { longest, held }: Passes) =>
  figure(`${what}: longest task, CPU time (wall time)`, `${ms(longest)} (${ms(held)})`, '< 50 ms')

function expectNoLongTask({ longest, held }: Passes) {
  expect(longest).toBeLessThan(50)
  expect(held).toBeLessThan(50)
}

test('5 000 guests scroll smoothly and few of them are in the page', async ({ page }) => {
  await seen(page)
  const list = page.getByRole('listbox', { name: 'Guests' })
  const frames: number[] = []
  const work = await passes(page, async () => {
    frames.push(
      await list.evaluate(async (box) => {
        const end = box.scrollHeight - box.clientHeight
        const took: number[] = []
        let last = performance.now()
        for (let step = 0; step <= 240; step++) {
          box.scrollTop = (end * step) / 240
          const now = await new Promise<number>((painted) => requestAnimationFrame(painted))
          took.push(now - last)
          last = now
        }
        return took.sort((a, b) => a - b)[120] ?? 0
      }),
    )
  })
  figure('scrolling from the first guest to the last: median frame time', ms(Math.min(...frames)), '< 34 ms')
  longestTask('scrolling', work)
  expect(Math.min(...frames)).toBeLessThan(34)
  expectNoLongTask(work)
  expect(await list.locator('.guest').count()).toBeLessThan(60)
  await expect(list.locator('.guest').last()).toHaveAttribute('aria-posinset', String(GUESTS))
})

test('deltas of 5 000 guests keep the main thread almost idle', async ({ page }) => {
  await seen(page)
  const work = await passes(page, () => page.waitForTimeout(WATCHED))
  figure(
    `deltas every 10 s, watched for ${(PASSES * WATCHED) / 1_000} s: main thread busy time`,
    `${(work.busy * 100).toFixed(1)} %`,
    '< 5 %',
  )
  longestTask('deltas', work)
  expect(work.busy).toBeLessThan(0.05)
  expectNoLongTask(work)
})

test('the palette finds one of 5 000 guests without holding the page up', async ({ page }) => {
  await seen(page)
  const work = await passes(page, async () => {
    await page.keyboard.press('Control+k')
    await expect(page.getByRole('combobox', { name: 'Go to or do' })).toBeFocused()
    await page.keyboard.type('4', { delay: 80 })
    await page.keyboard.type('12', { delay: 80 })
    const found = page.getByRole('listbox', { name: 'Found' }).getByRole('option')
    await expect(found.first()).toContainText('412')
    await page.keyboard.press('Escape')
    await expect(found).toHaveCount(0)
  })
  longestTask('finding a guest in the palette', work)
  expectNoLongTask(work)
})

test('5 000 guests come without holding the page up', async ({ page }) => {
  await seen(page)
  const list = page.getByRole('listbox', { name: 'Guests' })
  const work = await passes(page, async () => {
    await page.reload()
    // An `expect` that has to wait draws up the page's whole accessibility tree, in a task longer than any of ours.
    await list.locator('.guest').first().waitFor()
    await page.getByText(`${GUESTS.toLocaleString('en')} guests`).waitFor()
  })
  longestTask('loading the page', work)
  expectNoLongTask(work)
})
