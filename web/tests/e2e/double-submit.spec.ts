import { expect, type Page, test } from '@playwright/test'
import { signIn } from '../support/pageHelpers.ts'
import { proxmoxRequest } from '../support/proxmox.ts'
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

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last()
const countWallTokens = async (name: string) =>
  (await server.api<{ name: string }[]>('/api/wall')).filter((token) => token.name === name).length

/** Collects the paths of the writes that the page sends. */
function collectWrites(page: Page): string[] {
  const paths: string[] = []
  page.on('request', (request) => {
    if (request.headers()['idempotency-key']) {
      paths.push(new URL(request.url()).pathname)
    }
  })
  return paths
}

test('a double click creates one backup job', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/backups/jobs')
  await button(page, 'Create job…').click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('db (102)').check()
  await dialog.getByLabel('Comment', { exact: true }).fill('once')
  await expect(dialog.getByRole('region', { name: 'Plan' })).toContainText('once')
  const writes = collectWrites(page)

  await button(page, 'Create job').dblclick()

  const table = page.getByRole('table', { name: 'Backup jobs' })
  await expect(table.getByRole('row').filter({ hasText: 'once' })).toHaveCount(1)
  const jobs = await proxmoxRequest<{ comment?: string }[]>(lab, 'GET', '/cluster/backup')
  expect(jobs.filter(({ comment }) => comment === 'once')).toHaveLength(1)
  expect(writes).toEqual(['/api/tools/execute'])
})

test('a double click creates one wall token', async ({ page }) => {
  await signIn(page, server.url, '/settings/wall')
  await page.getByLabel('Name', { exact: true }).fill('Hall')
  const writes = collectWrites(page)

  await button(page, 'Create link').dblclick()

  await expect(page.getByText(/\/wall#/)).toBeVisible()
  expect(await countWallTokens('Hall')).toBe(1)
  expect(writes).toEqual(['/api/wall'])
})

test('a form whose response was lost can be sent again, and runs once', async ({ page }) => {
  await signIn(page, server.url, '/settings/wall')
  await page.getByLabel('Name', { exact: true }).fill('Kitchen')
  await page.evaluate(() => {
    const original = window.fetch
    window.fetch = async (request) => {
      const response = await original(request)
      if (request instanceof Request && request.method === 'POST' && request.url.endsWith('/api/wall')) {
        window.fetch = original
        throw new TypeError('Failed to fetch')
      }
      return response
    }
  })
  await button(page, 'Create link').click()
  await expect(page.getByText('The server cannot be reached')).toBeVisible()

  await button(page, 'Create link').click()

  await expect(page.getByText(/\/wall#/)).toBeVisible()
  expect(await countWallTokens('Kitchen')).toBe(1)
})
