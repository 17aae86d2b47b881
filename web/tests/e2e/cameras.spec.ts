import { expect, type Page, test } from '@playwright/test'
import { trayNotices } from '../support/actionResults.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Server } from '../support/stack.ts'

/** A simulated visitor arrives at the front door 40 s after startup. */
const VISITOR_TIMEOUT_MS = 180_000

let server: Server

test.beforeAll(async () => {
  server = await Server.start([], { Jarvis__Demo__Scenario: 'three-nodes' })
})

test.afterAll(async () => {
  await server?.stop()
})

/** Waits until every image in the container has loaded. */
const expectImagesLoaded = (page: Page, container: string) =>
  expect
    .poll(() =>
      page
        .locator(`${container} img`)
        .evaluateAll(
          (images) =>
            images.length > 0 && images.every((image) => (image as HTMLImageElement).naturalWidth > 0),
        ),
    )
    .toBe(true)

/** Checks that the clip in the dialog plays, and continues after a seek. */
async function expectClipPlayback(page: Page) {
  const statuses = new Set<number>()
  page.on('response', (response) => response.url().includes('/clip.mp4') && statuses.add(response.status()))
  const clip = page.locator('[role=dialog] video')
  const getCurrentTime = () => clip.evaluate((video) => (video as HTMLVideoElement).currentTime)
  await clip.evaluate((video) => (video as HTMLVideoElement).play())
  await expect.poll(getCurrentTime).toBeGreaterThan(0.5)
  const [width = 0, length = 0] = await clip.evaluate((video) => {
    const { videoWidth, duration } = video as HTMLVideoElement
    return [videoWidth, duration]
  })
  expect(width).toBe(512)
  await clip.evaluate((video, time) => {
    ;(video as HTMLVideoElement).currentTime = time
  }, length - 3)
  await expect.poll(getCurrentTime).toBeGreaterThan(length - 2)
  // The browser loads the clip with range requests.
  expect([...statuses]).toEqual([206])
}

test('shows a visitor notice that links to the camera', async ({ page }) => {
  const errors = collectPageErrors(page)
  await signIn(page, server.url, '/cameras')
  await expectImagesLoaded(page, '.snapshot-grid')
  await checkAccessibility(page, 'the cameras')
  const notice = trayNotices(page).filter({ hasText: 'An unknown person is at the camera Front door.' })
  await expect(notice).toBeVisible({ timeout: VISITOR_TIMEOUT_MS })
  await expectImagesLoaded(page, '[data-tray-entry="notice"]')
  await notice.getByText('View camera').click()
  await expect(page).toHaveURL(/\/cameras\/front_door$/)
  await expectImagesLoaded(page, '.cameras-live')
  await checkAccessibility(page, 'one camera')
  expect(errors).toEqual([])
})

test('plays live video and falls back to still images', async ({ page }) => {
  const errors = collectPageErrors(page)
  await signIn(page, server.url, '/cameras/front_door')
  const video = page.getByLabel('Front door, live')
  const getPlayback = () =>
    video.evaluate((element) => {
      const { currentTime, videoWidth } = element as HTMLVideoElement
      return { currentTime, videoWidth }
    })
  await expect.poll(async () => (await getPlayback()).videoWidth).toBe(848)
  const { currentTime } = await getPlayback()
  await expect.poll(async () => (await getPlayback()).currentTime).toBeGreaterThan(currentTime + 3)
  await checkAccessibility(page, 'a live video')
  await page.route('**/api/cameras', async (route) => {
    const response = await route.fetch()
    const view = await response.json()
    for (const camera of view.cameras) {
      camera.video = null
    }
    await route.fulfill({ response, json: view })
  })
  await page.goto(`${server.url}/cameras/garden`)
  await expect(
    page.getByText('Showing still images: this camera has no go2rtc stream in Frigate.'),
  ).toBeVisible()
  await expect
    .poll(() =>
      page.getByAltText('Garden, live').evaluate((image) => (image as HTMLImageElement).naturalWidth),
    )
    .toBeGreaterThan(800)
  expect(errors).toEqual([])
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
  const errors = collectPageErrors(page)
  await signIn(page, server.url, '/cameras/front_door')
  const video = page.getByLabel('Front door, live')
  // More than two segments. Chromium rejects a playlist shorter than 10 s, so the player reloads it.
  await expect
    .poll(() => video.evaluate((element) => (element as HTMLVideoElement).currentTime), { timeout: 90_000 })
    .toBeGreaterThan(9)
  expect(await video.getAttribute('src')).toMatch(/^\/api\/cameras\/front_door\/live\.m3u8\?/)
  await checkAccessibility(page, 'HLS video')
  expect(errors).toEqual([])
})

test('filters events by object and lists known faces', async ({ page }) => {
  const errors = collectPageErrors(page)
  await signIn(page, server.url, '/cameras/seen')
  await page.getByLabel('Object', { exact: true }).selectOption('person')
  const events = page.getByRole('list', { name: 'Events, newest first' })
  await expect(
    events
      .getByRole('listitem')
      .filter({ hasText: /Anna|Ben/ })
      .first(),
  ).toBeVisible()
  await expect(events.getByText('Cat')).toHaveCount(0)
  // Only an event that has ended has a clip.
  await events.getByRole('button').filter({ hasNotText: 'in progress' }).first().click()
  await expectClipPlayback(page)
  await checkAccessibility(page, 'the recording dialog')
  await page.getByRole('button', { name: 'Close', exact: true }).click()
  await page.getByRole('link', { name: 'Faces' }).click()
  const known = page.getByRole('region', { name: 'Known people', exact: true })
  await expect(known.getByText('Anna')).toBeVisible()
  await expectImagesLoaded(page, '.cameras-section')
  await checkAccessibility(page, 'faces')
  expect(errors).toEqual([])
})

test('reports an unreachable Frigate and saves the rules', async ({ page }) => {
  await signIn(page, server.url, '/settings/cameras')
  await expect(page.getByText('The current cameras are simulated.')).toBeVisible()
  await page.getByRole('button', { name: 'Connect Frigate' }).click()
  await page.getByLabel('Frigate address').fill('http://127.0.0.1:1')
  await checkAccessibility(page, 'the Frigate form')
  await page.getByRole('dialog').getByRole('button', { name: 'Connect', exact: true }).click()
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
  const sendMessage = async (text: string) => {
    await page.getByLabel('Message').fill(text)
    await page.getByLabel('Message').press('Enter')
  }
  await sendMessage('show me the garden live')
  const video = page.getByRole('log').getByLabel('Garden, live')
  await expect
    .poll(() => video.evaluate((element) => (element as HTMLVideoElement).currentTime))
    .toBeGreaterThan(1)
  await sendMessage('close the live view of the garden')
  await expect(video).toHaveCount(0)
})

test('keeps a chat snapshot after a reload', async ({ page }) => {
  await signIn(page, server.url, '/chat')
  await page.getByLabel('Message').fill('take a picture of the garden')
  await page.getByLabel('Message').press('Enter')
  const image = page.getByRole('log').getByRole('img', { name: 'Garden' })
  const readPixels = async () => {
    await expectImagesLoaded(page, '[role=log] figure')
    return image.evaluate((image) => {
      const canvas = document.createElement('canvas')
      const { naturalWidth: width, naturalHeight: height } = image as HTMLImageElement
      Object.assign(canvas, { width, height })
      canvas.getContext('2d')?.drawImage(image as HTMLImageElement, 0, 0)
      return canvas.toDataURL()
    })
  }
  const before = await readPixels()
  expect(before.length).toBeGreaterThan(10_000)
  await checkAccessibility(page, 'a snapshot in the chat')
  // The simulated camera's picture never changes, so a new snapshot must fail.
  await page.route(/latest\.jpg/, (route) => route.abort())
  await page.reload()
  expect(await readPixels()).toBe(before)
})
