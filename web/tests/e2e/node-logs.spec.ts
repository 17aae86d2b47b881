import { expect, type Page, test } from '@playwright/test'
import { checkAccessibility, signIn } from '../support/pageHelpers.ts'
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

const log = (program: string, text: string) => lab.injectFault('journal-line', 'pve2', { program, text })
const lines = (page: Page) => page.getByRole('region', { name: 'Log lines' }).getByRole('listitem')

test('find an error in a node’s journal', async ({ page }) => {
  await log('pvestatd', "storage 'archive' is mounted")
  await log('pvestatd', "unable to activate storage 'archive' <b>password=hunter2secret</b>")
  await log('kernel', 'I/O error, dev sdb, sector 2048')
  await signIn(page, server.url, '/c/lab/nodes')
  await expect(page.getByRole('link', { name: 'pve2' }).first()).toBeVisible()
  await page.keyboard.press('Control+k')
  await page.getByRole('dialog').getByRole('combobox').fill('journal pve2')
  await page.getByRole('option', { name: /Logs of pve2/ }).click()
  await expect(lines(page).filter({ hasText: 'dev sdb' })).toBeVisible()
  await checkAccessibility(page, 'the Logs tab')

  await page.getByLabel('Search logs').fill('archive')
  await expect(lines(page)).toHaveCount(2)
  await page.getByLabel('Priority').selectOption('Errors')
  await page.getByLabel('Unit', { exact: true }).selectOption('pvestatd')
  await expect(page).toHaveURL(/q=archive.*priority=error.*unit=pvestatd/)
  await page.reload()

  await expect(lines(page)).toHaveText([/unable to activate storage 'archive' <b>password=\[redacted\]/])
  await expect(page.getByText('Errors and warnings are estimated from the text.')).toBeVisible()
  await checkAccessibility(page, 'a search in the Logs tab')
})

test('Follow appends new lines, and pauses in a hidden tab', async ({ page }) => {
  const setVisibility = (state: string) =>
    page.evaluate((value) => {
      Object.defineProperty(document, 'visibilityState', { value, configurable: true })
      document.dispatchEvent(new Event('visibilitychange', { bubbles: true }))
    }, state)
  await log('cron', 'followed one')
  await page.clock.install()
  await signIn(page, server.url, '/c/lab/node/pve2/logs?q=followed')
  await expect(lines(page)).toHaveCount(1)
  await page.getByRole('switch', { name: 'Follow' }).click()
  await log('cron', 'followed two')
  await expect(lines(page)).toHaveText([/followed one/, /followed two/])

  await setVisibility('hidden')
  const requests: string[] = []
  page.on('request', (request) => request.url().includes('/journal') && requests.push(request.url()))
  await log('cron', 'followed three')
  await page.clock.runFor(10_000)
  expect(requests).toEqual([])

  await setVisibility('visible')
  await expect(lines(page)).toHaveCount(3)
})
