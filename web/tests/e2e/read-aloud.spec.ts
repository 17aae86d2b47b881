import { expect, test } from '@playwright/test'
import { recordAudioOutput } from '../support/audioOutput.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'three-nodes')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

test('reads an alert aloud in exactly one tab', async ({ page, context }) => {
  const errors = collectPageErrors(page)
  const played = await recordAudioOutput(page)
  await signIn(page, server.url, '/settings/voice')
  await checkAccessibility(page, 'voice settings')
  await page.getByRole('button', { name: 'Test voice' }).click()
  await expect(page.getByRole('button', { name: 'Stop speaking' })).toBeVisible()
  await expect.poll(async () => (await played()).seconds).toBeGreaterThan(2)
  await page.getByRole('button', { name: 'Stop speaking' }).click()
  await expect(page.getByRole('button', { name: 'Test voice' })).toBeVisible()

  await page.getByRole('switch', { name: /Read alerts aloud/ }).check()
  const secondTab = await context.newPage()
  const playedInSecondTab = await recordAudioOutput(secondTab)
  await secondTab.goto(server.url)
  await secondTab.getByTestId('live').click()
  const before = (await played()).seconds
  await lab.injectFault('guest-crash', '102')
  await expect.poll(async () => (await played()).seconds).toBeGreaterThan(before + 1)
  expect((await played()).peak).toBeGreaterThan(0.05)
  expect((await playedInSecondTab()).seconds).toBe(0)
  expect(errors).toEqual([])
})

test('reads typed answers aloud on request or automatically', async ({ page }) => {
  const played = await recordAudioOutput(page)
  await signIn(page, server.url, '/chat')
  const sendMessage = async (text: string) => {
    await page.getByLabel('Message').fill(text)
    await page.getByRole('button', { name: 'Send' }).click()
  }
  await sendMessage('How is the cluster?')
  await page.getByRole('button', { name: 'Read aloud' }).click()
  await expect.poll(async () => (await played()).seconds).toBeGreaterThan(1)
  await expect(page.getByRole('button', { name: 'Read aloud' })).toBeVisible()

  await page.goto(`${server.url}/settings/voice`)
  await page.getByRole('switch', { name: /Read answers aloud/ }).check()
  await page.goto(`${server.url}/chat`)
  await sendMessage('Is VM 101 running?')
  await expect.poll(async () => (await played()).seconds).toBeGreaterThan(0.5)
  await expect(page.getByRole('button', { name: 'Stop speaking' })).toBeHidden()
})

test('warns that the server is unreachable during push-to-talk', async ({ page }) => {
  await signIn(page, server.url, '/chat')
  await server.stop()
  await page.getByRole('button', { name: 'Hold to speak' }).hover()
  await page.mouse.down()
  await expect(page.getByText('Not listening: the server is unreachable')).toBeVisible()
  await page.mouse.up()
  await expect(page.getByText('The server is unreachable. Nothing was recorded.')).toBeVisible()
})
