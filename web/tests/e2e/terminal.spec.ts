import { existsSync } from 'node:fs'
import { expect, type Page, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Sshd } from '../support/sshd.ts'
import { Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let host: Sshd
let server: Server

test.skip(!existsSync('/usr/sbin/sshd'), 'apt-get install openssh-server')

test.beforeAll(async () => {
  host = await Sshd.start()
  lab = await Simulator.start('--scenario', 'three-nodes')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], host.settings('pve1'))
  await host.accept(server, 'lab', 'pve1')
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
  host?.stop()
})

/** What screen readers are told, for the letters themselves are painted. */
const said = (page: Page) => page.locator('.pane .xterm-accessibility-tree')

const type = async (page: Page, line: string) => {
  await page.keyboard.type(line)
  await page.keyboard.press('Enter')
}

test('a terminal on a node runs, is resized, outlives its connection and a reload, and tells how it ended', async ({
  page,
}) => {
  const found = collectPageErrors(page)
  const connections: (() => Promise<void>)[] = []
  await page.routeWebSocket(/\/hubs\/terminal/, (socket) => {
    const beyond = socket.connectToServer()
    connections.push(async () => {
      await beyond.close()
      await socket.close()
    })
  })
  await page.addInitScript(() =>
    localStorage.setItem('jarvis-terminal-look', JSON.stringify({ state: { spoken: true }, version: 0 })),
  )
  await signIn(page, server.url, '/c/lab/node/pve1')
  await page.getByRole('button', { name: 'Terminal on pve1' }).click()
  await expect(said(page)).toContainText('ready>')
  await type(page, 'top')
  await expect(said(page)).toContainText('Tasks:')
  await page.keyboard.press('Control+c')
  await expect(said(page)).toContainText(/ready>\s*$/)
  await type(page, 'clear; echo small=$(stty size)')
  await expect(said(page)).toContainText(/small=\d+ \d+/)
  const small = /small=(\d+)/.exec((await said(page).textContent()) ?? '')?.[1]
  await page.getByRole('button', { name: 'Larger', exact: true }).click()
  await page.locator('.pane-screen').click()
  await type(page, 'clear; echo large=$(stty size)')
  await expect(async () => {
    const large = /large=(\d+)/.exec((await said(page).textContent()) ?? '')?.[1]
    expect(Number(large)).toBeGreaterThan(Number(small) + 10)
  }).toPass()
  await page.getByRole('button', { name: 'Smaller', exact: true }).click()
  await checkAccessibility(page, 'an open terminal')

  await page.locator('.pane-screen').click()
  await type(page, "clear; echo be''fore; (sleep 1; echo mean''while) &")
  await expect(said(page)).toContainText('before')
  await connections.at(-1)?.()
  await expect.poll(() => connections.length).toBeGreaterThan(1)
  await expect(said(page)).toContainText('meanwhile')
  await expect(said(page)).toContainText('before')

  await page.reload()
  await expect(said(page)).toContainText('meanwhile')
  await expect(said(page)).toContainText('before')

  await page.getByRole('button', { name: 'Another terminal on pve1' }).click()
  const tabs = page.getByRole('list', { name: 'Open terminals' }).getByRole('listitem')
  await expect(tabs).toHaveCount(2)
  await expect(said(page)).toContainText('ready>')
  await type(page, 'exit 3')
  await expect(page.getByText('Ended with exit code 3.')).toBeVisible()
  await tabs
    .first()
    .getByRole('button', { name: /^open pve1|pve1/ })
    .first()
    .click()
  await expect(said(page)).toContainText('before')
  expect(found).toEqual([])
})

test('after a reload terminals out of sight are taken up, too', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/node/pve1')
  await page.getByRole('button', { name: 'Terminal on pve1' }).click()
  const open = page
    .getByRole('list', { name: 'Open terminals' })
    .getByRole('img', { name: 'open', exact: true })
  await expect(open).toHaveCount(1)
  await page.getByRole('button', { name: 'Another terminal on pve1' }).click()
  await expect(open).toHaveCount(2)
  await page.getByRole('button', { name: 'Hide', exact: true }).click()

  const attached = new Set<string>()
  page.on('websocket', (socket) => {
    if (!socket.url().includes('/hubs/terminal')) {
      return
    }
    socket.on('framereceived', ({ payload }) => {
      if (payload.includes('Ready')) {
        attached.add(socket.url())
      }
    })
  })
  await page.reload()
  await expect.poll(() => attached.size).toBe(2)
})

test('what a program asked the screen before a reload is not answered again', async ({ page }) => {
  const typed: string[] = []
  page.on('websocket', (socket) =>
    socket.on('framesent', ({ payload }) => {
      const words = payload.toString('latin1')
      if (socket.url().includes('/hubs/terminal') && words.includes('Input')) {
        typed.push(words)
      }
    }),
  )
  await page.addInitScript(() =>
    localStorage.setItem('jarvis-terminal-look', JSON.stringify({ state: { spoken: true }, version: 0 })),
  )
  await signIn(page, server.url, '/c/lab/node/pve1')
  await page.getByRole('button', { name: 'Terminal on pve1' }).click()
  await expect(said(page)).toContainText('ready>')
  await type(page, "clear; printf '\\033[c'; read -rsd c; echo an''swered")
  await expect(said(page)).toContainText('answered')
  expect(typed.join()).toContain('\x1b[')

  typed.length = 0
  await page.reload()
  await expect(said(page)).toContainText('answered')
  await page.locator('.pane-screen').click()
  await type(page, "echo do''ne")
  await expect(said(page)).toContainText('done')
  expect(typed.join()).not.toContain('\x1b[')
})

test('what is marked is copied by Ctrl-C, which interrupts otherwise, and pasted', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.addInitScript(() =>
    localStorage.setItem('jarvis-terminal-look', JSON.stringify({ state: { spoken: true }, version: 0 })),
  )
  await signIn(page, server.url, '/c/lab/node/pve1')
  await page.getByRole('button', { name: 'Terminal on pve1' }).click()
  await expect(said(page)).toContainText('ready>')
  await type(page, "clear; echo mar''ked; read -r; echo co''de $?")
  await expect(said(page)).toContainText('marked')
  await page.locator('.pane-screen').dblclick({ position: { x: 20, y: 8 } })
  await page.keyboard.press('Control+c')
  await page.keyboard.press('Control+Shift+v')
  await expect(said(page)).toContainText(/marked.*marked/)
  await page.keyboard.press('Control+c')
  await expect(said(page)).toContainText('ready>')
})

test('what a terminal said is found, its addresses lead on, and another stands beside it', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.addInitScript(() =>
    localStorage.setItem('jarvis-terminal-look', JSON.stringify({ state: { spoken: true }, version: 0 })),
  )
  await signIn(page, server.url, '/c/lab/node/pve1')
  await page.getByRole('button', { name: 'Terminal on pve1' }).click()
  await expect(said(page)).toContainText('ready>')
  await type(page, `clear; echo ${server.url}/api''/health; seq 100 200 | xargs; echo e''nd`)
  await expect(said(page)).toContainText('end')
  const [led] = await Promise.all([
    context.waitForEvent('page'),
    page.locator('.pane-screen').click({ position: { x: 20, y: 8 } }),
  ])
  expect(led.url()).toBe(`${server.url}/api/health`)
  await led.close()

  await page.getByRole('button', { name: 'Find', exact: true }).click()
  const words = page.getByLabel('Find in the terminal')
  await words.fill('300')
  await words.press('Enter')
  await expect(page.getByText('Not there')).toBeVisible()
  await words.fill('142')
  await words.press('Enter')
  await expect(page.getByText('Not there')).toHaveCount(0)
  await page.getByRole('button', { name: 'Look and clipboard' }).click()
  await page.getByRole('button', { name: 'Copy' }).click()
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe('142')

  await page.getByRole('button', { name: 'Quick commands' }).click()
  await page.getByRole('button', { name: 'free -h', exact: true }).click()
  await expect(said(page)).toContainText('ready> free -h')
  await expect(said(page)).not.toContainText('Mem:')
  await page.keyboard.press('Enter')
  await expect(said(page)).toContainText('Mem:')

  await page.getByRole('button', { name: 'Another terminal on pve1' }).click()
  await expect(said(page)).not.toContainText('Mem:')
  await page.getByRole('button', { name: 'Show beside pve1 (1)' }).click()
  await expect(said(page)).toHaveCount(2)
  await expect(said(page).last()).toContainText('Mem:')
})

test('a node without SSH says what has to be done', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/node/pve2')
  await page.getByRole('button', { name: 'Terminal on pve2' }).click()
  const pane = page.getByRole('region', { name: 'Terminal on pve2' })
  await expect(pane).toContainText('SSH is not set up for the node pve2')
  await expect(page.getByRole('link', { name: 'Settings → SSH' })).toBeVisible()
  await checkAccessibility(page, 'a terminal that did not open')
})
