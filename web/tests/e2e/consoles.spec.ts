import { expect, type Page, test } from '@playwright/test'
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

test.beforeEach(async ({ page }) => {
  await page.addInitScript(() =>
    localStorage.setItem('jarvis-terminal-look', JSON.stringify({ state: { spoken: true }, version: 0 })),
  )
})

/** What screen readers are told, for the letters themselves are painted. */
const said = (page: Page) => page.locator('.pane .xterm-accessibility-tree')

const type = async (page: Page, line: string) => {
  await page.keyboard.type(line)
  await page.keyboard.press('Enter')
}

const size = async (page: Page) => {
  await type(page, 'clear')
  await type(page, 'stty size')
  await expect(said(page)).toContainText(/\d+ \d+/)
  return /\d+ \d+/.exec((await said(page).textContent()) ?? '')?.[0]
}

test('a virtual machine has its console, which another page takes over and gives back', async ({ page }) => {
  const found = collectPageErrors(page)
  await signIn(page, server.url, '/c/lab/guest/104')
  await page.getByRole('button', { name: 'Console on ci' }).click()
  await expect(said(page)).toContainText('root@ci:~#')
  await expect(page.getByText('Proxmox keeps the console signed in')).toBeVisible()
  const wide = await size(page)
  expect(wide).not.toBe('24 80')
  await checkAccessibility(page, 'an open console')

  // Out of sight after a reload, it keeps the size that it had.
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
  const [rows = 0, columns = 0] = (wide ?? '').split(' ').map(Number)
  const byte = (n: number) => (n > 127 ? 'cc' : '') + n.toString(16).padStart(2, '0')
  expect(resized[0]).toContain(byte(columns) + byte(rows))

  // A window that was made from this one brings its terminals along.
  const kept = await page.evaluate(() => sessionStorage.getItem('jarvis-terminals') ?? '')
  const other = await page.context().newPage()
  await other.addInitScript(
    (text) => {
      if (!sessionStorage.getItem('jarvis-terminals')) {
        sessionStorage.setItem('jarvis-terminals', text)
      }
    },
    kept.replace('"hidden"', '"half"'),
  )
  await other.goto(`${server.url}/c/lab/guest/104`)
  await expect(said(other)).toContainText('root@ci:~#')

  await page.getByRole('button', { name: 'Console on ci' }).click()
  await page.getByRole('button', { name: 'Take it back' }).click()
  await expect(said(page)).toContainText('root@ci:~#')
  await expect(other.getByText('was moved to another tab')).toBeVisible()
  await page.locator('.pane-screen').click()
  await type(page, 'hostname')
  await expect(said(page)).toContainText('hostname')
  expect(found).toEqual([])
})

test('a machine without a serial port says how it gets one, and the palette finds consoles', async ({
  page,
}) => {
  await signIn(page, server.url, '/c/lab')
  await page.keyboard.press('Control+k')
  await page.keyboard.type('console of web')
  await expect(page.getByRole('listbox', { name: 'Found' }).getByRole('option').first()).toContainText(
    'Console of web',
  )
  await page.keyboard.press('Enter')
  await expect(page.getByRole('region', { name: 'Terminal on web' })).toContainText(
    'qm set 100 -serial0 socket',
  )
})
