import { randomBytes } from 'node:crypto'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, waitForPageLoad, signIn } from '../support/pageHelpers.ts'
import { sendApiRequest } from '../support/send.ts'
import { Sshd } from '../support/sshd.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

const word = 'correct horse'
let lab: Simulator
let host: Sshd
let server: Server
let folder: string

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'three-nodes')
  host = await Sshd.start()
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], host.settings('pve1'))
  await host.accept(server, 'lab', 'pve1')
  await sendApiRequest(server, 'PUT', '/api/keyword', { password: admin.password, keyword: word })
})

test.afterAll(async () => {
  await server?.stop()
  host?.stop()
  await lab?.stop()
})

test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'files-'))
})

test.afterEach(() => rmSync(folder, { recursive: true, force: true }))

const dialog = (page: Page) => page.getByRole('dialog')

async function agree(page: Page, plan: string | RegExp): Promise<void> {
  await expect(dialog(page)).toContainText(plan)
  await dialog(page).getByRole('button', { name: 'Go on to the keyword' }).click()
  await dialog(page).getByLabel('Approval keyword').fill(word)
  await dialog(page).getByRole('button', { name: 'Approve' }).click()
  await expect(dialog(page)).toHaveCount(0)
}

const list = (page: Page) => page.getByRole('list', { name: /What lies in/ })

test('files of a node are found, read, downloaded, uploaded and deleted', async ({ page }) => {
  const found = collectPageErrors(page)
  const content = randomBytes(5_000_001)
  mkdirSync(join(folder, 'below'))
  writeFileSync(join(folder, 'below', 'deep.txt'), 'deep')
  writeFileSync(join(folder, 'long.log'), `the first line\n${'and so on\n'.repeat(5_000)}the last line\n`)
  writeFileSync(join(folder, 'größe 1.bin'), content)
  writeFileSync(join(folder, '.hidden'), '')
  await signIn(page, server.url, '/c/lab/node/pve1')
  await page.getByRole('link', { name: 'Files', exact: true }).click()
  await expect(page.getByRole('link', { name: /^\/tmp/ })).toBeVisible()
  await page.goto(`${server.url}/c/lab/node/pve1/files/${encodeURIComponent(folder)}`)
  await expect(list(page).getByRole('listitem')).toHaveText([/^below\//, /^größe 1.bin/, /^long.log/])
  await checkAccessibility(page, 'a folder')
  await page.getByLabel(/^Find by name/).fill('deep')
  await page.keyboard.press('Enter')
  await expect(list(page).getByRole('listitem')).toHaveText([/^below\/deep.txt/])
  await page.getByLabel(/^Find by name/).clear()
  await page.keyboard.press('Enter')

  const [saved] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download größe 1.bin' }).click(),
  ])
  expect(saved.suggestedFilename()).toBe('größe 1.bin')
  expect(readFileSync(await saved.path()).equals(content)).toBe(true)

  await page.getByRole('link', { name: 'long.log' }).click()
  const text = page.getByLabel(/^Text of/)
  await expect(text).toContainText('the first line')
  await page.getByRole('button', { name: 'Read on' }).click()
  await expect(text).toContainText('the last line')
  await checkAccessibility(page, 'a file')
  await page.goBack()

  await page.getByLabel('Upload a file').setInputFiles({ name: 'new.bin', mimeType: '', buffer: content })
  await agree(page, new RegExp(`Upload a file from your browser .* to ${folder}/new\\.bin on pve1`))
  await expect(page.getByRole('link', { name: 'new.bin' })).toBeVisible()
  expect(readFileSync(join(folder, 'new.bin')).equals(content)).toBe(true)

  await page.getByRole('button', { name: 'Delete new.bin' }).click()
  await agree(page, `Delete ${folder}/new.bin on pve1.`)
  await expect(page.getByRole('link', { name: 'new.bin' })).toHaveCount(0)
  expect(readdirSync(folder).sort()).toEqual(['.hidden', 'below', 'größe 1.bin', 'long.log'])
  expect(found).toEqual([])
})

test('what is secret is refused, and a node without SSH says how to set it up', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/node/pve1/files/%2Fetc%2Fshadow')
  await expect(page.getByText(/it contains secrets/)).toBeVisible()
  await page.goto(`${server.url}/c/lab/node/pve2/files/%2Fvar%2Flog`)
  await expect(page.getByText(/SSH is not set up for the node pve2/)).toBeVisible()
  await expect(page.getByRole('link', { name: 'Set up SSH' })).toHaveAttribute('href', '/settings/ssh')
})

test('a phone shows the same without being scrolled sideways', async ({ page }) => {
  writeFileSync(join(folder, `${'long-name-'.repeat(12)}.log`), 'text')
  await page.setViewportSize({ width: 390, height: 844 })
  await signIn(page, server.url, `/c/lab/node/pve1/files/${encodeURIComponent(folder)}`)
  await expect(list(page).getByRole('listitem')).toHaveCount(1)
  await waitForPageLoad(page)
  const [wide, seen] = await page
    .locator('main')
    .first()
    .evaluate((main) => [main.scrollWidth, main.clientWidth])
  expect(wide).toBeLessThanOrEqual(seen ?? 0)
  await checkAccessibility(page, 'a folder on a phone')
})
