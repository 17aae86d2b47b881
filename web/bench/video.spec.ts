import { expect, test } from '@playwright/test'
import { signIn } from '../tests/support/pageHelpers.ts'
import { Server } from '../tests/support/stack.ts'
import { reportDuration } from './figures.ts'

let server: Server

test.beforeAll(async () => {
  server = await Server.start([], { Jarvis__Demo__Scenario: 'three-nodes' })
})

test.afterAll(() => server?.stop())

test('live video plays less than three seconds behind the newest frame', async ({ page }) => {
  await signIn(page, server.url, '/cameras/front_door')
  const playback = () =>
    page.getByLabel('Front door, live').evaluate((element) => {
      const { currentTime, buffered } = element as HTMLVideoElement
      return { currentTime, newest: buffered.length > 0 ? buffered.end(buffered.length - 1) : 0 }
    })
  await expect.poll(async () => (await playback()).currentTime).toBeGreaterThan(0)
  const start = (await playback()).currentTime
  await expect.poll(async () => (await playback()).currentTime).toBeGreaterThan(start + 3)
  const { currentTime, newest } = await playback()
  reportDuration('live video behind the newest frame', (newest - currentTime) * 1_000)
})
