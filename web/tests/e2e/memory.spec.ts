import { readFileSync } from 'node:fs'
import { expect, test } from '@playwright/test'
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

test('lists, searches, edits, deletes, restores and exports memories', async ({ page }) => {
  await signIn(page, server.url, '/settings/memory')
  await expect(page.getByText('No memories')).toBeVisible()
  await page.goto(`${server.url}/chat`)
  const message = page.getByLabel('Message')
  for (const [i, fact] of ['backups go to tank', 'the nas is in the cellar'].entries()) {
    await message.fill(`remember that ${fact}`)
    await message.press('Enter')
    await expect(page.getByRole('log')).toContainText(fact)
    await expect(page.getByRole('log').getByText(/I['’]ll remember that/)).toHaveCount(i + 1)
    await expect(page.getByRole('log')).toHaveAttribute('aria-busy', 'false')
  }

  await page.goto(`${server.url}/settings/memory`)
  const list = page.getByRole('list', { name: 'Memories' })
  await expect(list.getByRole('listitem')).toHaveCount(2)
  await checkAccessibility(page, 'memories')
  await page.getByLabel('Search', { exact: true }).fill('cellar')
  await expect(list.getByRole('listitem')).toHaveCount(1)
  await page.getByRole('button', { name: 'Edit' }).click()
  await page.getByLabel('Memory text').fill('The password of nas is hunter2')
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(list).toContainText('so it was not saved')
  await page.getByLabel('Memory text').fill('The nas is in the attic, no longer in the cellar')
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(list).toContainText('in the attic')

  await page.getByRole('button', { name: /^Delete “/ }).click()
  await expect(page.getByText('No results')).toBeVisible()
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(list).toContainText('in the attic')

  await page.getByLabel('Search', { exact: true }).fill('')
  await expect(list.getByRole('listitem')).toHaveCount(2)
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Export' }).click()
  expect(JSON.parse(readFileSync(await (await download).path(), 'utf8'))).toHaveLength(2)
  await page.getByRole('button', { name: 'Delete all memories' }).click()
  await expect(page.getByRole('dialog')).toContainText('cannot be undone')
  await page.getByRole('dialog').getByRole('button', { name: 'Delete all memories' }).click()
  await expect(page.getByText('No memories')).toBeVisible()
})
