import { expect, type Page, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, openConsole, signIn } from '../support/pageHelpers.ts'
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

test.beforeEach(async ({ page }) => {
  await page.addInitScript(() =>
    localStorage.setItem('jarvis-terminal-look', JSON.stringify({ state: { spoken: true }, version: 0 })),
  )
})

/** The screen reader text, because the visible text may be drawn on a canvas. */
const screenText = (page: Page) => page.locator('.pane .xterm-accessibility-tree')

const typeLine = async (page: Page, line: string) => {
  await page.keyboard.type(line)
  await page.keyboard.press('Enter')
}

const readSize = async (page: Page) => {
  await typeLine(page, 'clear')
  await typeLine(page, 'stty size')
  await expect(screenText(page)).toContainText(/\d+ \d+/)
  return /\d+ \d+/.exec((await screenText(page).textContent()) ?? '')?.[0]
}

test('the serial console of a VM moves to another browser tab and back', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/c/lab/guest/104')
  await openConsole(page, 'Text console')
  await expect(screenText(page)).toContainText('root@ci:~#')
  await expect(page.getByText('Proxmox keeps the console signed in')).toBeVisible()
  const size = await readSize(page)
  expect(size).not.toBe('24 80')
  await checkAccessibility(page, 'an open console')

  // A hidden console keeps its size after a reload.
  await page.getByRole('button', { name: 'Hide', exact: true }).click()
  const resized: string[] = []
  page.on('websocket', (socket) =>
    socket.on('framesent', ({ payload }) => {
      if (payload.includes('Resize')) {
        resized.push(Buffer.from(payload).toString('hex'))
      }
    }),
  )
  await page.reload()
  await expect.poll(() => resized.length).toBeGreaterThan(0)
  const [rows = 0, columns = 0] = (size ?? '').split(' ').map(Number)
  const byte = (n: number) => (n > 127 ? 'cc' : '') + n.toString(16).padStart(2, '0')
  expect(resized[0]).toContain(byte(columns) + byte(rows))

  // A duplicated browser tab inherits the terminals.
  const stored = await page.evaluate(() => sessionStorage.getItem('jarvis-terminals') ?? '')
  const other = await page.context().newPage()
  await other.addInitScript(
    (text) => {
      if (!sessionStorage.getItem('jarvis-terminals')) {
        sessionStorage.setItem('jarvis-terminals', text)
      }
    },
    stored.replace('"hidden"', '"half"'),
  )
  await other.goto(`${server.url}/c/lab/guest/104`)
  await expect(screenText(other)).toContainText('root@ci:~#')

  await openConsole(page, 'Text console')
  await page.getByRole('button', { name: 'Resume here' }).click()
  await expect(screenText(page)).toContainText('root@ci:~#')
  await expect(other.getByText('was moved to another tab')).toBeVisible()
  await page.locator('.pane-screen').click()
  await typeLine(page, 'hostname')
  await expect(screenText(page)).toContainText('hostname')
  expect(pageErrors).toEqual([])
})

test('the palette opens a text console, which explains a missing serial port', async ({ page }) => {
  await signIn(page, server.url, '/c/lab')
  await page.keyboard.press('Control+k')
  await page.keyboard.type('text console of web')
  await expect(page.getByRole('listbox', { name: 'Results' }).getByRole('option').first()).toContainText(
    'Open text console of web',
  )
  await page.keyboard.press('Enter')
  await expect(page.getByRole('region', { name: 'Terminal on web' })).toContainText(
    'qm set 100 -serial0 socket',
  )
})
