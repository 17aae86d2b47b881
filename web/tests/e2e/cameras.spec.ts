import { expect, type Page, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Server } from '../support/stack.ts'

/** Somebody comes to the door of the simulated house forty seconds after it begins. */
const VISIT = 180_000

let server: Server

test.beforeAll(async () => {
  server = await Server.start([], { Jarvis__Demo__Scenario: 'three-nodes' })
})

test.afterAll(async () => {
  await server?.stop()
})

/** Every picture that is in sight has come. */
const drawn = (page: Page, at: string) =>
  expect
    .poll(() =>
      page
        .locator(`${at} img`)
        .evaluateAll(
          (all) => all.length > 0 && all.every((one) => (one as HTMLImageElement).naturalWidth > 0),
        ),
    )
    .toBe(true)

/** The film in the dialog plays, and goes on from where somebody drags it to. */
async function plays(page: Page) {
  const parts = new Set<number>()
  page.on('response', (answer) => answer.url().includes('/clip.mp4') && parts.add(answer.status()))
  const film = page.locator('[role=dialog] video')
  const at = () => film.evaluate((video) => (video as HTMLVideoElement).currentTime)
  await film.evaluate((video) => (video as HTMLVideoElement).play())
  await expect.poll(at).toBeGreaterThan(0.5)
  const [wide = 0, long = 0] = await film.evaluate((video) => {
    const { videoWidth, duration } = video as HTMLVideoElement
    return [videoWidth, duration]
  })
  expect(wide).toBe(512)
  await film.evaluate((video, to) => {
    ;(video as HTMLVideoElement).currentTime = to
  }, long - 3)
  await expect.poll(at).toBeGreaterThan(long - 2)
  // A browser asks for the parts that it needs.
  expect([...parts]).toEqual([206])
}

test('shows a visitor toast that links to the camera', async ({
  page,
}) => {
  const found = collectPageErrors(page)
  await signIn(page, server.url, '/cameras')
  await drawn(page, '.still-grid')
  await checkAccessibility(page, 'the cameras')
  const toast = page
    .locator('[data-sonner-toast]')
    .filter({ hasText: 'An unknown person is at the camera Front door.' })
  await expect(toast).toBeVisible({ timeout: VISIT })
  await drawn(page, '[data-sonner-toast]')
  await toast.getByText('View camera').click()
  await expect(page).toHaveURL(/\/cameras\/front_door$/)
  await drawn(page, '.cameras-live')
  await checkAccessibility(page, 'one camera')
  expect(found).toEqual([])
})

test('plays live video and falls back to still images', async ({ page }) => {
  const found = collectPageErrors(page)
  await signIn(page, server.url, '/cameras/front_door')
  const video = page.getByLabel('Front door, live')
  const state = () =>
    video.evaluate((element) => {
      const { currentTime, videoWidth } = element as HTMLVideoElement
      return { currentTime, videoWidth }
    })
  await expect.poll(async () => (await state()).videoWidth).toBe(848)
  const { currentTime } = await state()
  await expect.poll(async () => (await state()).currentTime).toBeGreaterThan(currentTime + 3)
  await checkAccessibility(page, 'a live video')
  await page.route('**/api/cameras', async (route) => {
    const answer = await route.fetch()
    const view = await answer.json()
    for (const camera of view.cameras) {
      camera.video = null
    }
    await route.fulfill({ response: answer, json: view })
  })
  await page.goto(`${server.url}/cameras/garden`)
  await expect(
    page.getByText('Showing still images: this camera has no go2rtc stream in Frigate.'),
  ).toBeVisible()
  await expect
    .poll(() =>
      page.getByAltText('Garden, live').evaluate((picture) => (picture as HTMLImageElement).naturalWidth),
    )
    .toBeGreaterThan(800)
  expect(found).toEqual([])
})

test('replaces still images once video is available', async ({ page }) => {
  await page.clock.install()
  await page.route(/live\.mp4/, (route) => route.fulfill({ status: 502 }))
  await signIn(page, server.url, '/cameras/front_door')
  await expect(page.getByText('Showing still images: the camera is not sending video.')).toBeVisible()
  await page.unroute(/live\.mp4/)
  await page.clock.fastForward(60_000)
  await expect(page.getByText('Showing still images')).toHaveCount(0)
  await expect(page.getByLabel('Front door, live')).toBeVisible()
})

test('plays HLS without Media Source Extensions', async ({ page }) => {
  await page.addInitScript(() => Object.assign(globalThis, { MediaSource: undefined }))
  const found = collectPageErrors(page)
  await signIn(page, server.url, '/cameras/front_door')
  const video = page.getByLabel('Front door, live')
  // More than two segments. Chromium's player refuses a playlist of less than ten seconds, and is given it again.
  await expect
    .poll(() => video.evaluate((element) => (element as HTMLVideoElement).currentTime), { timeout: 90_000 })
    .toBeGreaterThan(9)
  expect(await video.getAttribute('src')).toMatch(/^\/api\/cameras\/front_door\/live\.m3u8\?/)
  await checkAccessibility(page, 'a live video by a playlist')
  expect(found).toEqual([])
})

test('filters events by object and lists known faces', async ({ page }) => {
  const found = collectPageErrors(page)
  await signIn(page, server.url, '/cameras/seen')
  await page.getByLabel('Object', { exact: true }).selectOption('person')
  const seen = page.getByRole('list', { name: 'Events, newest first' })
  await expect(
    seen
      .getByRole('listitem')
      .filter({ hasText: /Anna|Ben/ })
      .first(),
  ).toBeVisible()
  await expect(seen.getByText('Cat')).toHaveCount(0)
  // There is a film once they have gone.
  await seen.getByRole('button').filter({ hasNotText: 'in progress' }).first().click()
  await plays(page)
  await checkAccessibility(page, 'what was seen, whole')
  await page.getByRole('button', { name: 'Close', exact: true }).click()
  await page.getByRole('link', { name: 'Faces' }).click()
  const known = page.getByRole('region', { name: 'Known people', exact: true })
  await expect(known.getByText('Anna')).toBeVisible()
  await drawn(page, '.cameras-part')
  await checkAccessibility(page, 'faces')
  expect(found).toEqual([])
})

test('reports an unreachable Frigate and saves the rules', async ({ page }) => {
  await signIn(page, server.url, '/settings/cameras')
  await expect(page.getByText('The current cameras are simulated.')).toBeVisible()
  await page.getByRole('button', { name: 'Connect Frigate' }).click()
  await page.getByLabel('Frigate address').fill('http://127.0.0.1:1')
  await checkAccessibility(page, 'the form of Frigate')
  await page.getByRole('button', { name: 'Connect', exact: true }).click()
  await expect(page.getByRole('alert')).toContainText('cannot be reached')
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click()
  await page.getByRole('group', { name: 'Entrances' }).getByLabel('Garden').check()
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(page.getByRole('button', { name: 'Save', exact: true })).toBeDisabled()
  const { rules } = await server.api<{ rules: { entrances: string[] } }>('/api/cameras/settings')
  expect(rules.entrances).toEqual(['front_door', 'driveway', 'garden'])
})

test('shows a live view in the chat until it is closed', async ({ page }) => {
  await signIn(page, server.url, '/chat')
  const say = async (text: string) => {
    await page.getByLabel('Message').fill(text)
    await page.getByLabel('Message').press('Enter')
  }
  await say('show me the garden live')
  const video = page.getByRole('log').getByLabel('Garden, live')
  await expect
    .poll(() => video.evaluate((element) => (element as HTMLVideoElement).currentTime))
    .toBeGreaterThan(1)
  await say('close the live view of the garden')
  await expect(video).toHaveCount(0)
})

test('keeps a chat snapshot after a reload', async ({ page }) => {
  await signIn(page, server.url, '/chat')
  await page.getByLabel('Message').fill('take a picture of the garden')
  await page.getByLabel('Message').press('Enter')
  const picture = page.getByRole('log').getByRole('img', { name: 'Garden' })
  // The time is written in it, so no two are alike.
  const dots = async () => {
    await drawn(page, '[role=log] figure')
    return picture.evaluate((image) => {
      const canvas = document.createElement('canvas')
      const { naturalWidth: width, naturalHeight: height } = image as HTMLImageElement
      Object.assign(canvas, { width, height })
      canvas.getContext('2d')?.drawImage(image as HTMLImageElement, 0, 0)
      return canvas.toDataURL()
    })
  }
  const before = await dots()
  expect(before.length).toBeGreaterThan(10_000)
  await checkAccessibility(page, 'a picture in the chat')
  await page.reload()
  expect(await dots()).toBe(before)
})
