import { expect, type Page, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, openConsole, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'
import { VncServer } from '../support/vncServer.ts'

let vnc: VncServer
let lab: Simulator
let demo: Simulator
let server: Server

test.beforeAll(async () => {
  vnc = await VncServer.start()
  lab = await Simulator.start('--scenario', 'three-nodes', ...vnc.simulatorFlags)
  demo = await Simulator.start('--scenario', 'three-nodes', '--seed', '2')
  server = await Server.start([
    { key: 'lab', name: 'Lab', simulator: lab },
    { key: 'demo', name: 'Demo', simulator: demo },
  ])
  await expect.poll(() => vnc.readTypedText()).toBe('')
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
  await demo?.stop()
  await vnc?.stop()
})

const canvas = (page: Page) => page.getByRole('application').locator('canvas')
const canvasWidth = async (page: Page) => (await canvas(page).boundingBox())?.width ?? 0
const expectConnected = (page: Page) =>
  expect(page.getByRole('main').getByRole('status')).toHaveText('Connected')

/** Counts the opaque pixels of one color on the first rows of the guest's screen, where typed text appears. */
const countPixels = (page: Page, color: 'black' | 'white') =>
  canvas(page).evaluate(
    (element: HTMLCanvasElement, value) => {
      const pixels = element.getContext('2d')?.getImageData(0, 0, element.width, 80).data ?? []
      let count = 0
      for (let index = 0; index < pixels.length; index += 4) {
        if (pixels[index] === value && pixels[index + 3] === 255) {
          count++
        }
      }
      return count
    },
    color === 'white' ? 255 : 0,
  )

test('a key press changes the picture of a real VNC server', async ({ page, context }) => {
  await signIn(page, server.url, '/c/lab/guest/100')
  const opened = context.waitForEvent('page')
  await openConsole(page, 'Graphical console')
  const popup = await opened
  const errors = collectPageErrors(popup)
  await expectConnected(popup)
  await expect(popup.getByRole('heading', { name: 'web (100)' })).toBeVisible()

  // The xterm draws black text on white.
  await expect.poll(() => countPixels(popup, 'white')).toBeGreaterThan(50_000)
  await expect(canvas(popup)).toBeFocused()
  const before = await countPixels(popup, 'black')
  await popup.keyboard.type('mmmmmmmmmm')
  await expect.poll(() => countPixels(popup, 'black')).toBeGreaterThan(before + 100)
  await popup.keyboard.press('Enter')
  await expect.poll(() => vnc.readTypedText()).toBe('mmmmmmmmmm\n')

  await popup.getByRole('button', { name: 'Paste text' }).click()
  await popup.getByRole('textbox', { name: 'Text' }).fill('Pasted: $HOME | "x_1"\n')
  await checkAccessibility(popup, 'the paste dialog')
  await popup.getByRole('button', { name: 'Type text' }).click()
  await expect.poll(() => vnc.readTypedText()).toBe('mmmmmmmmmm\nPasted: $HOME | "x_1"\n')
  await expect(canvas(popup)).toBeFocused()

  const traffic: string[] = []
  popup.on('websocket', (socket) => {
    if (socket.url().includes('/hubs/console')) {
      traffic.push(socket.url())
      socket.on('framereceived', ({ payload }) => traffic.push(payload.toString()))
    }
  })
  await popup.getByRole('button', { name: 'Reconnect' }).click()
  await expect.poll(() => traffic.join('')).toContain('RFB 003.008')
  await expectConnected(popup)
  expect(traffic[0]).toMatch(/\/hubs\/console\/lab\/100$/)
  expect(traffic.join('')).not.toMatch(/PVEVNC|PVEAPIToken/)
  await checkAccessibility(popup, 'an open console')
  expect(errors).toEqual([])
})

test('the built-in screen reacts to keys, scales and fills the display', async ({ page }) => {
  await signIn(page, server.url, '/c/demo')
  await page.goto(`${server.url}/c/demo/guest/103/console`)
  await expectConnected(page)
  await expect.poll(() => countPixels(page, 'white')).toBeGreaterThan(0)
  await expect(canvas(page)).toBeFocused()
  const banner = await countPixels(page, 'white')
  await page.getByRole('button', { name: 'Send Ctrl-Alt-Del' }).click()
  await expect.poll(() => countPixels(page, 'white')).toBeGreaterThan(banner)
  await page.keyboard.type('clear\n')
  await expect.poll(() => countPixels(page, 'white')).toBeLessThan(banner)

  await page.keyboard.press('Control+Alt+Shift')
  await expect(page.getByRole('heading', { name: 'cache (103)' })).toBeFocused()

  await expect.poll(() => canvasWidth(page)).toBeGreaterThan(640)
  await page.getByRole('checkbox', { name: 'Scale to fit' }).uncheck()
  await expect.poll(() => canvasWidth(page)).toBe(640)

  await page.getByRole('button', { name: 'Full screen' }).click()
  await expect(page.getByRole('button', { name: 'Exit full screen' })).toBeVisible()
})

test('a stopped guest has no console, and the window says why', async ({ page }) => {
  await signIn(page, server.url, '/c/lab')
  await page.goto(`${server.url}/c/lab/guest/105/console`)
  await expect(page.getByRole('main').getByRole('alert')).toContainText('is not running. Start it first.')
  await expect(page.getByRole('button', { name: 'Paste text' })).toBeDisabled()
  await expect(page.getByRole('button', { name: 'Reconnect' })).toBeVisible()
  await checkAccessibility(page, 'a refused console')
})
