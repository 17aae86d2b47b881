import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { sendApiRequest } from '../support/send.ts'
import { Sshd } from '../support/sshd.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

const passphrase = 'correct horse'
let lab: Simulator
let host: Sshd
let server: Server
let folder: string

const findRow = (page: Page, name: string) =>
  page.getByRole('row').filter({ has: page.getByRole('link', { name, exact: true }) })

/** Replaces a program that would modify the test machine. */
function writeFakeProgram(name: string, script: string): void {
  writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`)
  chmodSync(join(folder, name), 0o755)
}

test.beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'updates-'))
  writeFakeProgram('pct', 'shift 3; exec "$@"')
  for (const name of ['apt-mark', 'apt-cache', 'dpkg-query']) {
    writeFakeProgram(name, 'exit 0')
  }
  writeFakeProgram(
    'find',
    'case "$1" in /var/lib/apt/lists/) echo /var/lib/apt/lists/debian_InRelease;; esac',
  )
  writeFakeProgram(
    'apt-get',
    `case "$*" in
      *--simulate*) echo 'Inst openssl [3.5.1-1] (3.5.1-1+deb13u1 Debian-Security:13/stable-security [amd64])';;
    esac`,
  )
  lab = await Simulator.start('--scenario', 'three-nodes')
  host = await Sshd.start()
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], {
    ...host.settings('pve1'),
    Jarvis__Ssh__Hosts__0__Path: `${folder}:/usr/sbin:/usr/bin:/sbin:/bin`,
  })
  await host.accept(server, 'lab', 'pve1')
  await sendApiRequest(server, 'PUT', '/api/keyword', { password: admin.password, keyword: passphrase })
})

test.afterAll(async () => {
  await server?.stop()
  host?.stop()
  await lab?.stop()
  rmSync(folder, { recursive: true, force: true })
})

test('lists node and container updates, and offers the checked update of a container', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/c/lab/node/pve1')
  await page.getByRole('navigation', { name: 'Node sections' }).getByRole('link', { name: 'Updates' }).click()
  await expect(page.getByRole('region', { name: 'Updates' }).getByText(/^\d+ packages/)).toBeVisible()
  await expect(page.getByText(/ → /).first()).toBeVisible()
  const container = page
    .getByRole('table', { name: 'Guests on pve1' })
    .getByRole('row')
    .filter({ hasText: 'dns (101)' })
  await expect(container).toContainText('1 package')
  await expect(container).toContainText('1 security')
  await checkAccessibility(page, 'updates of a node')

  await container.getByRole('button', { name: 'Update…' }).click()
  const dialog = page.getByRole('dialog')
  await expect(dialog.getByRole('button', { name: 'Update guest' })).toBeVisible()
  await expect(dialog.getByLabel('Roll back if something stops working')).toBeChecked()
  await dialog.getByRole('button', { name: 'Cancel' }).click()
  expect(pageErrors).toEqual([])
})

test('lists the updates of all nodes, and explains missing container data', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/updates')
  for (const node of ['pve1', 'pve2', 'pve3']) {
    await expect(findRow(page, node)).toContainText(/\d+ packages/)
  }
  await expect(page.getByText(/needs SSH/)).toHaveText('Updating nodes and containers needs SSH.')
  await expect(page.getByText('It is missing on pve2, pve3.')).toBeVisible()
  await checkAccessibility(page, 'updates of all nodes')
  await findRow(page, 'pve1').getByRole('link').click()
  await expect(page.getByRole('table', { name: 'Packages on pve1' })).toContainText(' → ')
})

test('says that the updates of a VM are unknown, and checks them', async ({ page }, testInfo) => {
  await signIn(page, server.url, '/c/lab/updates')
  const guest = (name: string) => findRow(page, name)
  await expect(guest('spare (105)')).toContainText('Not running')
  await expect(guest('ci (104)')).toContainText('Not checked')
  await page.getByRole('button', { name: 'Update actions for ci (104)' }).click()
  await page.getByRole('menuitem', { name: 'Check' }).click()
  await expect(guest('ci (104)')).toContainText(/\d+ packages?/)
  await expect(guest('db (102)')).toContainText('Not checked')
  await page.getByRole('button', { name: 'Check all' }).click()
  await expect(guest('db (102)')).toContainText(/\d+ packages?/, { timeout: 60_000 })
  await page.screenshot({ path: testInfo.outputPath('updates.png') })
  await guest('ci (104)').getByRole('button', { name: 'Update…' }).click()
  await expect(page.getByRole('dialog', { name: 'Update ci (104)' })).toContainText('create a snapshot')
  await page.getByRole('button', { name: 'Cancel' }).click()

  await page.setViewportSize({ width: 390, height: 844 })
  await checkAccessibility(page, 'updates on a phone')
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
  await page.screenshot({ path: testInfo.outputPath('updates-phone.png'), fullPage: true })
})

test('lists only update schedules', async ({ page }) => {
  const schedule = (tool: string, args: object) =>
    server.api('/api/tools/execute', {
      tool: 'create_schedule',
      args: { tool, args: { ...args, cluster: 'lab' }, schedule: '0 4 * * *', time_zone: 'UTC' },
      confirmed: true,
    })
  await schedule('refresh_vm_updates', { guest: 104 })
  await schedule('restart_vm', { guest: 102 })
  await signIn(page, server.url, '/c/lab/updates/history')
  await expect(page).toHaveURL(/\/c\/lab\/updates\/history$/)
  await page
    .getByRole('navigation', { name: 'Update sections' })
    .getByRole('link', { name: 'Schedules' })
    .click()
  await expect(page.getByRole('table', { name: 'Update schedules' }).getByRole('rowheader')).toHaveText([
    /ci \(104\)/,
  ])
  await page.getByRole('button', { name: 'Schedule guest updates…' }).click()
  await expect(page.getByRole('dialog').getByLabel('Apply to')).toBeVisible()
  await checkAccessibility(page, 'update schedules')

  await page.goto(`${server.url}/c/lab/node/pve2/updates`)
  await expect(page.getByText('Updating nodes and containers needs SSH.')).toBeVisible()
})
