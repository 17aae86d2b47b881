import { expect, test } from '@playwright/test'
import { expectActionResult } from '../support/actionResults.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'

interface BackupServer {
  readonly address: string
  readonly fingerprint: string
  readonly token: string
}

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'homelab', '--pbs-port', '0')
  server = await Server.start([], { Jarvis__Demo__Scenario: 'three-nodes' })
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

test('adds a backup server, lists its snapshots, runs a job, shows its outage and removes it', async ({
  page,
}) => {
  const { pbs } = lab.ready as unknown as { readonly pbs: BackupServer }
  const errors = collectPageErrors(page)
  const dialog = page.getByRole('dialog')
  await signIn(page, server.url, '/backups/servers')

  await page.getByRole('button', { name: 'Add backup server' }).click()
  await dialog.getByLabel('Address').fill(pbs.address)
  await dialog.getByRole('button', { name: 'Continue' }).click()
  await expect(dialog.getByText(pbs.fingerprint)).toBeVisible()
  await dialog.getByLabel('Trust this certificate').check()
  await dialog.getByLabel('API token', { exact: true }).fill(pbs.token)
  await dialog.getByLabel('Name', { exact: true }).fill('vault')
  await dialog.getByRole('button', { name: 'Add server' }).click()
  await expect(dialog).toBeHidden()
  await expect(page.getByRole('rowheader', { name: 'Verify job verify-main' })).toBeVisible()
  await checkAccessibility(page, 'the backup servers')

  await page.getByRole('button', { name: 'main', exact: true }).click()
  await dialog.getByLabel('Filter by group').fill('/100')
  await expect(dialog.getByRole('rowheader').filter({ hasNotText: '/100' })).toHaveCount(0)
  await expect(dialog.getByText('Verified', { exact: true }).first()).toBeVisible()
  await page.keyboard.press('Escape')

  const pruneJob = page.getByRole('row', { name: /Prune job prune-main/ })
  await pruneJob.getByRole('button', { name: 'Run now' }).click()
  await expect(dialog.getByText(/The job will delete the snapshots in main/)).toBeVisible()
  await dialog.getByRole('button', { name: 'Run job' }).click()
  await expectActionResult(page, 'Started prune job prune-main')

  // The second failed refresh raises the alert.
  await lab.stop()
  await server.api('/api/pbs/vault/refresh', {})
  await server.api('/api/pbs/vault/refresh', {})
  // The demo cluster does not list the problems of a real backup server.
  await page.goto(`${server.url}/problems`)
  const problem = page.getByRole('listitem').filter({ hasText: 'Backup server vault cannot be monitored' })
  await problem.getByText('Details').click()
  await problem.locator('a[href="/backups/servers"]').click()
  await expect(page.getByRole('region', { name: 'Problems' })).toContainText('cannot be monitored')
  await expect(page.getByText('Status unknown')).toBeVisible()

  await page.getByRole('button', { name: 'Actions for vault' }).click()
  await page.getByRole('menuitem', { name: 'Remove server' }).click()
  await dialog.getByRole('button', { name: 'Remove server' }).click()
  await expect(page.getByText('No backup servers')).toBeVisible()
  expect(errors).toEqual([])
})
