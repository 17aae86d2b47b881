import { expect, type Page, test } from '@playwright/test'
import type { HealthPage } from '../src/contract/rest.gen.ts'
import { liveIndicator, signIn } from '../tests/support/pageHelpers.ts'
import { Server, Simulator } from '../tests/support/stack.ts'
import { type MainThreadStats, traceMainThread } from '../tests/support/trace.ts'
import { formatMs, percentile, reportFigure, reportP95 } from './figures.ts'

const GUESTS = 5_000
/** The only bound in this file. The other figures vary more between runs than a user would notice. */
const MAX_PAGE_OPEN_MS = 1_000
/** Live updates arrive every 10 s, so each pass includes at least one. */
const UPDATE_WINDOW_MS = 11_000
/** Odd, so that there is a median. */
const PASSES = 5
/** With 20 samples, the 95th percentile is the second slowest. */
const SAMPLES = 20
/** Sorting and filtering are quick, so they need more samples to span a live update. */
const TABLE_SAMPLES = 200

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
  // The server shares two cores with the browser, so its one-time checks at startup would distort the first figure.
  const isReady = async () =>
    (await server.api<HealthPage>('/api/monitor/health')).items[0]?.state.firstChecksFinished
  await expect.poll(isReady, { timeout: 100_000 }).toBe(true)
})

test.afterAll(async () => {
  await server?.stop()
  await fleet?.stop()
})

// CSS selectors, because a role query builds the accessibility tree in a task longer than any of the dashboard's.
const TABLE = 'table[aria-label="Guests"]'
const GUEST_LINK = `${TABLE} a[data-vmid]`
const GUEST_COUNT = `${GUESTS.toLocaleString('en')} guests`

async function openGuests(page: Page) {
  await signIn(page, server.url, '/c/fleet/guests')
  await expect(liveIndicator(page)).toHaveText('Live', { timeout: 60_000 })
  await expect(page.locator('.search-count')).toContainText(GUEST_COUNT)
  await page.waitForTimeout(3_000)
}

interface MainThreadLoad {
  /** The mean over all passes. */
  readonly busyFraction: number
  /** The median of the passes' longest tasks. */
  readonly longestTaskCpuMs: number
  /** The minimum of the passes' longest tasks, because background load can only add wall time. */
  readonly longestTaskWallMs: number
}

async function measureMainThread(page: Page, action: () => Promise<unknown>): Promise<MainThreadLoad> {
  const passes: MainThreadStats[] = []
  for (let pass = 0; pass < PASSES; pass++) {
    passes.push(await traceMainThread(page, action))
  }
  test.info().annotations.push({ type: 'measured', description: JSON.stringify(passes) })
  const cpuTimes = passes.map((pass) => pass.longestTaskCpuMs)
  return {
    busyFraction: passes.reduce((total, pass) => total + pass.busyFraction, 0) / PASSES,
    longestTaskCpuMs: percentile(cpuTimes, 0.5),
    longestTaskWallMs: Math.min(...passes.map((pass) => pass.longestTaskWallMs)),
  }
}

function reportLongestTask(name: string, { longestTaskCpuMs, longestTaskWallMs }: MainThreadLoad) {
  const value = `${formatMs(longestTaskCpuMs)} (${formatMs(longestTaskWallMs)})`
  reportFigure(`${name}: longest task, CPU time (wall time)`, value)
}

interface Interaction {
  /** The element to click, or the input to type into. */
  readonly selector: string
  /** Selects the first match whose text starts with this. */
  readonly label?: string
  readonly type?: string
  /** The interaction is complete when this element's text has changed, `requires` exists and nothing is loading. */
  readonly changes: string
  readonly requires?: string
}

/** Returns the milliseconds from an input to the painted result, timed inside the page. */
function timeInteraction(page: Page, interaction: Interaction): Promise<number> {
  return page.evaluate(async ({ selector, label = '', type, changes, requires = 'main' }) => {
    const target = [...document.querySelectorAll<HTMLElement>(selector)].find((element) =>
      element.textContent.trim().startsWith(label),
    )
    if (!target) {
      throw new Error(`No element matches ${selector} ${label}`)
    }
    const readText = () => document.querySelector(changes)?.textContent
    const before = readText()
    const isComplete = () =>
      ![before, undefined].includes(readText()) &&
      document.querySelector(requires) !== null &&
      document.querySelector('main .loading, main[aria-busy="true"]') === null
    const start = performance.now()
    if (type === undefined) {
      target.click()
    } else {
      // React ignores a value that is assigned through the element's own setter.
      Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(target, type)
      target.dispatchEvent(new Event('input', { bubbles: true }))
    }
    do {
      await new Promise(requestAnimationFrame)
      if (performance.now() - start > 30_000) {
        throw new Error(`No result after 30 s: ${selector} ${label}`)
      }
    } while (!isComplete())
    // A task queued from an animation frame runs after that frame is painted.
    await new Promise((resolve) => setTimeout(resolve))
    return performance.now() - start
  }, interaction)
}

test('measures sorting 5,000 guests', async ({ page }) => {
  await openGuests(page)
  for (const label of ['Name', 'CPU', 'Memory']) {
    const durations: number[] = []
    for (let sample = 0; sample < TABLE_SAMPLES; sample++) {
      durations.push(
        await timeInteraction(page, { selector: `${TABLE} thead button`, label, changes: GUEST_LINK }),
      )
    }
    reportP95(`sorting by ${label}`, durations)
  }
})

test('measures filtering 5,000 guests', async ({ page }) => {
  await openGuests(page)
  const searches = ['4', '41', '412', '']
  const durations: number[] = []
  for (let sample = 0; sample < TABLE_SAMPLES; sample++) {
    const type = searches[sample % searches.length] ?? ''
    durations.push(await timeInteraction(page, { selector: '.search-input', type, changes: '.search-count' }))
  }
  reportP95('filtering', durations)
})

test('measures scrolling through 5,000 guests during live updates', async ({ page }) => {
  await openGuests(page)
  const medianFrameTimes: number[] = []
  const load = await measureMainThread(page, async () => {
    const frameTimes = await page.evaluate(async (durationMs) => {
      const times: number[] = []
      const start = performance.now()
      let previous = start
      let progress = 0
      while (progress < 1) {
        progress = Math.min(1, (previous - start) / durationMs)
        window.scrollTo(0, document.documentElement.scrollHeight * progress)
        const now = await new Promise<number>(requestAnimationFrame)
        times.push(now - previous)
        previous = now
      }
      return times
    }, UPDATE_WINDOW_MS)
    medianFrameTimes.push(percentile(frameTimes, 0.5))
  })
  const frameTime = Math.min(...medianFrameTimes)
  reportFigure('scrolling from the first guest to the last: median frame time', formatMs(frameTime))
  reportLongestTask('scrolling', load)
  const rows = page.locator(`${TABLE} tbody tr[aria-rowindex]`)
  expect(await rows.count()).toBeLessThan(60)
  await expect(rows.last()).toHaveAttribute('aria-rowindex', String(GUESTS + 1))
})

test('measures live updates of 5,000 guests', async ({ page }) => {
  await openGuests(page)
  const load = await measureMainThread(page, () => page.waitForTimeout(UPDATE_WINDOW_MS))
  reportFigure(
    `live updates every 10 s, for ${(PASSES * UPDATE_WINDOW_MS) / 1_000} s: main thread busy time`,
    `${(load.busyFraction * 100).toFixed(1)}%`,
  )
  reportLongestTask('live updates', load)
})

test('measures finding one of 5,000 guests in the command palette', async ({ page }) => {
  await openGuests(page)
  const load = await measureMainThread(page, async () => {
    await page.keyboard.press('Control+k')
    await expect(page.getByRole('combobox', { name: 'Search' })).toBeFocused()
    await page.keyboard.type('412', { delay: 80 })
    const results = page.getByRole('listbox', { name: 'Results' }).getByRole('option')
    await expect(results.first()).toContainText('412')
    await page.keyboard.press('Escape')
    await expect(results).toHaveCount(0)
  })
  reportLongestTask('finding a guest in the palette', load)
})

test('measures loading 5,000 guests', async ({ page }) => {
  await openGuests(page)
  const load = await measureMainThread(page, async () => {
    await page.reload()
    await page.locator(GUEST_LINK).first().waitFor()
    await page.locator('.search-count', { hasText: GUEST_COUNT }).waitFor()
  })
  reportLongestTask('loading the page', load)
})

test('every page shows its data within a second of the click', async ({ page }) => {
  test.setTimeout(300_000)
  await openGuests(page)
  const changes = 'main h1'
  const tableRow = 'main tbody tr'
  const navigate = (label: string, requires = 'main') => ({
    selector: 'nav[aria-label="Main"] a',
    label,
    changes,
    requires,
  })
  const tour: Readonly<Record<string, Interaction>> = {
    Guest: { selector: GUEST_LINK, changes, requires: '.guest-summary' },
    Overview: navigate('Overview', 'main .card'),
    // A closed group links to its first page.
    Nodes: navigate('Datacenter', tableRow),
    Node: { selector: 'main tbody a[href*="/node/"]', changes, requires: 'main .card' },
    Storage: navigate('Storage', tableRow),
    Backups: navigate('Backups', tableRow),
    Updates: navigate('Maintenance'),
    Automation: navigate('Automation'),
    Problems: navigate('Problems'),
    Activity: navigate('Activity'),
    Settings: navigate('Settings'),
    Guests: navigate('Guests', GUEST_LINK),
  }
  const durations = new Map(Object.keys(tour).map((name) => [name, [] as number[]]))
  for (let sample = 0; sample < SAMPLES; sample++) {
    for (const [name, interaction] of Object.entries(tour)) {
      durations.get(name)?.push(await timeInteraction(page, interaction))
    }
  }
  for (const [name, samples] of durations) {
    const p95 = reportP95(`opening ${name}`, samples, `< ${MAX_PAGE_OPEN_MS} ms`)
    expect.soft(p95, name).toBeLessThan(MAX_PAGE_OPEN_MS)
  }
})
