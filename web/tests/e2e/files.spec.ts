import { randomBytes } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { createNodeFolder } from '../support/nodeFolder.ts'
import { checkAccessibility, collectPageErrors, signIn, waitForPageLoad } from '../support/pageHelpers.ts'
import { sendApiRequest } from '../support/send.ts'
import { Sshd } from '../support/sshd.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

const passphrase = 'correct horse'
let lab: Simulator
let host: Sshd
let server: Server
let folder: string

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'three-nodes')
  host = await Sshd.start()
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], host.settings('pve1'))
  await host.accept(server, 'lab', 'pve1')
  await sendApiRequest(server, 'PUT', '/api/keyword', { password: admin.password, keyword: passphrase })
})

test.afterAll(async () => {
  await server?.stop()
  host?.stop()
  await lab?.stop()
})

test.beforeEach(() => {
  folder = createNodeFolder('files-')
})

test.afterEach(() => rmSync(folder, { recursive: true, force: true }))

const dialog = (page: Page) => page.getByRole('dialog')

async function approve(page: Page, action: string, plan: string | RegExp): Promise<void> {
  await expect(dialog(page)).toContainText(plan)
  await dialog(page).getByLabel('Approval passphrase').fill(passphrase)
  await dialog(page).getByRole('button', { name: action }).click()
  await expect(dialog(page)).toHaveCount(0)
}

const fileNames = (page: Page) => page.getByRole('table', { name: /^Files in/ }).getByRole('rowheader')

test('searches, reads, downloads, uploads and deletes files on a node', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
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
  await expect(fileNames(page)).toHaveText([/^below\//, /^größe 1.bin/, /^long.log/])
  await checkAccessibility(page, 'a folder')
  await page.getByLabel(/^Find by name/).fill('deep')
  await page.keyboard.press('Enter')
  await expect(fileNames(page)).toHaveText([/^below\/deep.txt/])
  await page.getByLabel(/^Find by name/).clear()
  await page.keyboard.press('Enter')

  const [saved] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download größe 1.bin' }).click(),
  ])
  expect(saved.suggestedFilename()).toBe('größe 1.bin')
  expect(readFileSync(await saved.path()).equals(content)).toBe(true)

  await page.getByRole('link', { name: 'long.log' }).click()
  const text = page.getByLabel(/^Content of/)
  await expect(text).toContainText('the first line')
  await page.getByRole('button', { name: 'Load more' }).click()
  await expect(text).toContainText('the last line')
  await checkAccessibility(page, 'a file')
  await page.goBack()

  await page.getByLabel('Upload file').setInputFiles({ name: 'new.bin', mimeType: '', buffer: content })
  await approve(
    page,
    'Upload file',
    new RegExp(`Upload a file from your browser .* to ${folder}/new\\.bin on pve1`),
  )
  await expect(page.getByRole('link', { name: 'new.bin' })).toBeVisible()
  expect(readFileSync(join(folder, 'new.bin')).equals(content)).toBe(true)

  await page.getByRole('button', { name: 'Delete new.bin' }).click()
  await approve(page, 'Delete file', `Delete ${folder}/new.bin on pve1?`)
  await expect(page.getByRole('link', { name: 'new.bin' })).toHaveCount(0)
  expect(readdirSync(folder).sort()).toEqual(['.hidden', 'below', 'größe 1.bin', 'long.log'])
  expect(pageErrors).toEqual([])
})

test('refuses secret files, and leads to the setup for a node without SSH', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/node/pve1/files/%2Fetc%2Fshadow')
  await expect(page.getByText(/a path named shadow\* often contains secrets/)).toBeVisible()
  await page.goto(`${server.url}/c/lab/node/pve2/files/%2Fvar%2Flog`)
  await expect(page.getByText('SSH is not set up for pve2')).toBeVisible()
  await page.getByRole('button', { name: 'Set up SSH' }).click()
  await expect(page.getByRole('button', { name: 'Generate key' })).toBeVisible()
})

test('a long file name causes no horizontal scrolling on a phone', async ({ page }) => {
  writeFileSync(join(folder, `${'long-name-'.repeat(12)}.log`), 'text')
  await page.setViewportSize({ width: 390, height: 844 })
  await signIn(page, server.url, `/c/lab/node/pve1/files/${encodeURIComponent(folder)}`)
  await expect(fileNames(page)).toHaveCount(1)
  await waitForPageLoad(page)
  const [contentWidth, visibleWidth] = await page
    .locator('main')
    .first()
    .evaluate((main) => [main.scrollWidth, main.clientWidth])
  expect(contentWidth).toBeLessThanOrEqual(visibleWidth ?? 0)
  await checkAccessibility(page, 'a folder on a phone')
})
