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

/** The screen reader text, because the visible text may be drawn on a canvas. */
const screenText = (page: Page) => page.locator('.pane .xterm-accessibility-tree')

const typeLine = async (page: Page, line: string) => {
  await page.keyboard.type(line)
  await page.keyboard.press('Enter')
}

test('a node terminal runs commands, resizes, survives a disconnect and a reload, and shows the exit code', async ({
  page,
}) => {
  const pageErrors = collectPageErrors(page)
  const connections: (() => Promise<void>)[] = []
  await page.routeWebSocket(/\/hubs\/terminal/, (socket) => {
    const upstream = socket.connectToServer()
    connections.push(async () => {
      await upstream.close()
      await socket.close()
    })
  })
  await page.addInitScript(() =>
    localStorage.setItem('jarvis-terminal-look', JSON.stringify({ state: { spoken: true }, version: 0 })),
  )
  await signIn(page, server.url, '/c/lab/node/pve1')
  await page.getByRole('button', { name: 'Terminal on pve1' }).click()
  await expect(screenText(page)).toContainText('ready>')
  await typeLine(page, 'top')
  await expect(screenText(page)).toContainText('Tasks:')
  await page.keyboard.press('Control+c')
  await expect(screenText(page)).toContainText(/ready>\s*$/)
  await typeLine(page, 'clear; echo small=$(stty size)')
  await expect(screenText(page)).toContainText(/small=\d+ \d+/)
  const small = /small=(\d+)/.exec((await screenText(page).textContent()) ?? '')?.[1]
  await page.getByRole('button', { name: 'Maximize', exact: true }).click()
  await page.locator('.pane-screen').click()
  await typeLine(page, 'clear; echo large=$(stty size)')
  await expect(async () => {
    const large = /large=(\d+)/.exec((await screenText(page).textContent()) ?? '')?.[1]
    expect(Number(large)).toBeGreaterThan(Number(small) + 10)
  }).toPass()
  await page.getByRole('button', { name: 'Restore size', exact: true }).click()
  await checkAccessibility(page, 'an open terminal')

  await page.locator('.pane-screen').click()
  await typeLine(page, "clear; echo be''fore; (sleep 1; echo mean''while) &")
  await expect(screenText(page)).toContainText('before')
  await connections.at(-1)?.()
  await expect.poll(() => connections.length).toBeGreaterThan(1)
  await expect(screenText(page)).toContainText('meanwhile')
  await expect(screenText(page)).toContainText('before')

  await page.reload()
  await expect(screenText(page)).toContainText('meanwhile')
  await expect(screenText(page)).toContainText('before')

  await page.getByRole('button', { name: 'New terminal on pve1' }).click()
  const tabs = page.getByRole('list', { name: 'Open terminals' }).getByRole('listitem')
  await expect(tabs).toHaveCount(2)
  await expect(screenText(page)).toContainText('ready>')
  await typeLine(page, 'exit 3')
  await expect(page.getByText('The process exited with code 3.')).toBeVisible()
  await tabs
    .first()
    .getByRole('button', { name: /^Connected pve1/ })
    .first()
    .click()
  await expect(screenText(page)).toContainText('before')
  expect(pageErrors).toEqual([])
})

test('hidden terminals resume after a reload', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/node/pve1')
  await page.getByRole('button', { name: 'Terminal on pve1' }).click()
  const open = page
    .getByRole('list', { name: 'Open terminals' })
    .getByRole('img', { name: 'Connected', exact: true })
  await expect(open).toHaveCount(1)
  await page.getByRole('button', { name: 'New terminal on pve1' }).click()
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

test('does not answer replayed terminal queries after a reload', async ({ page }) => {
  const typed: string[] = []
  page.on('websocket', (socket) =>
    socket.on('framesent', ({ payload }) => {
      const frame = payload.toString('latin1')
      if (socket.url().includes('/hubs/terminal') && frame.includes('Input')) {
        typed.push(frame)
      }
    }),
  )
  await page.addInitScript(() =>
    localStorage.setItem('jarvis-terminal-look', JSON.stringify({ state: { spoken: true }, version: 0 })),
  )
  await signIn(page, server.url, '/c/lab/node/pve1')
  await page.getByRole('button', { name: 'Terminal on pve1' }).click()
  await expect(screenText(page)).toContainText('ready>')
  await typeLine(page, "clear; printf '\\033[c'; read -rsd c; echo an''swered")
  await expect(screenText(page)).toContainText('answered')
  expect(typed.join()).toContain('\x1b[')

  typed.length = 0
  await page.reload()
  await expect(screenText(page)).toContainText('answered')
  await page.locator('.pane-screen').click()
  await typeLine(page, "echo do''ne")
  await expect(screenText(page)).toContainText('done')
  expect(typed.join()).not.toContain('\x1b[')
})

test('Ctrl+C copies a selection and otherwise interrupts, and Ctrl+Shift+V pastes', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.addInitScript(() =>
    localStorage.setItem('jarvis-terminal-look', JSON.stringify({ state: { spoken: true }, version: 0 })),
  )
  await signIn(page, server.url, '/c/lab/node/pve1')
  await page.getByRole('button', { name: 'Terminal on pve1' }).click()
  await expect(screenText(page)).toContainText('ready>')
  await typeLine(page, "clear; echo mar''ked; read -r; echo co''de $?")
  await expect(screenText(page)).toContainText('marked')
  await page.locator('.pane-screen').dblclick({ position: { x: 20, y: 8 } })
  await page.keyboard.press('Control+c')
  await page.keyboard.press('Control+Shift+v')
  await expect(screenText(page)).toContainText(/marked.*marked/)
  await page.keyboard.press('Control+c')
  await expect(screenText(page)).toContainText('ready>')
})

test('supports links, search, quick commands and split view', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.addInitScript(() =>
    localStorage.setItem('jarvis-terminal-look', JSON.stringify({ state: { spoken: true }, version: 0 })),
  )
  await signIn(page, server.url, '/c/lab/node/pve1')
  await page.getByRole('button', { name: 'Terminal on pve1' }).click()
  await expect(screenText(page)).toContainText('ready>')
  await typeLine(page, `clear; echo ${server.url}/api''/health; seq 100 200 | xargs; echo e''nd`)
  await expect(screenText(page)).toContainText('end')
  const [linkedPage] = await Promise.all([
    context.waitForEvent('page'),
    page.locator('.pane-screen').click({ position: { x: 20, y: 8 } }),
  ])
  expect(linkedPage.url()).toBe(`${server.url}/api/health`)
  await linkedPage.close()

  await page.getByRole('button', { name: 'Find', exact: true }).click()
  const searchBox = page.getByLabel('Find in terminal')
  await searchBox.fill('300')
  await searchBox.press('Enter')
  await expect(page.getByText('No matches')).toBeVisible()
  await searchBox.fill('142')
  await searchBox.press('Enter')
  await expect(page.getByText('No matches')).toHaveCount(0)
  await page.getByRole('button', { name: 'Terminal options' }).click()
  await page.getByRole('button', { name: 'Copy' }).click()
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe('142')

  await page.getByRole('button', { name: 'Quick commands' }).click()
  await page.getByRole('button', { name: 'free -h', exact: true }).click()
  await expect(screenText(page)).toContainText('ready> free -h')
  await expect(screenText(page)).not.toContainText('Mem:')
  await expect(page.locator('.pane textarea')).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(screenText(page)).toContainText('Mem:')

  await page.getByRole('button', { name: 'New terminal on pve1' }).click()
  await expect(screenText(page)).not.toContainText('Mem:')
  await page.getByRole('button', { name: 'Show pve1 (1) in split view' }).click()
  await expect(screenText(page)).toHaveCount(2)
  await expect(screenText(page).last()).toContainText('Mem:')
})

test('explains how to set up a node without SSH', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/node/pve2')
  await page.getByRole('button', { name: 'Terminal on pve2' }).click()
  await expect(page.getByRole('dialog', { name: 'Set up SSH' })).toContainText('amounts to root access')
  await expect(page.getByRole('region', { name: 'Terminal on pve2' })).toHaveCount(0)
  await checkAccessibility(page, 'the SSH setup')
})
