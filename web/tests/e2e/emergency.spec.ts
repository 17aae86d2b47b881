import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { FastClock } from '../support/clock.ts'
import { clickButton } from '../support/connect.ts'
import { checkAccessibility, liveIndicator } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'

test('with a broken database, the one-time code signs in once and the dashboard stays live', async ({
  page,
}) => {
  const clock = new FastClock()
  const data = mkdtempSync(join(tmpdir(), 'jarvis-e2e-broken-'))
  writeFileSync(join(data, 'jarvis.db'), 'This is not a database. '.repeat(1_000), { mode: 0o600 })
  const lab = await Simulator.start('--scenario', 'three-nodes', ...clock.flags)
  const server = await Server.start(
    [{ key: 'lab', name: 'Lab', simulator: lab }],
    { ...clock.settings, Jarvis__Data__Folder: data },
    false,
  )
  await page.goto(`${server.url}/c/lab/guests`)
  await page.getByLabel('User', { exact: true }).fill('admin')
  await page.getByLabel('Password').fill('the old password')
  await clickButton(page, 'Sign in')
  await expect(page.getByRole('alert')).toContainText('one-time code that the server printed on its console')
  const codePattern = /^\s+(\S+)\n\s+((?:[0-9A-Z]{5}-){4}[0-9A-Z]{5})$/m
  await expect.poll(() => server.output).toMatch(codePattern)
  const [, user = '', code = ''] = codePattern.exec(server.output) ?? []

  const signInWithCode = async () => {
    await page.getByLabel('User', { exact: true }).fill(user)
    await page.getByLabel('Password').fill(code)
    await clickButton(page, 'Sign in')
  }
  await signInWithCode()
  await clickButton(page, 'Continue anyway')
  await expect(liveIndicator(page)).toHaveText('Live')
  await expect(page.getByText('Database unavailable.')).toBeVisible()
  // Not an HA guest, which Proxmox could restart between two polls.
  const guest = page.locator('a[data-vmid="104"]')
  await expect(guest).toBeVisible()
  await expect(guest).toHaveAttribute('data-state', 'running')
  await checkAccessibility(page, 'without a database')

  await lab.injectFault('guest-crash', '104')
  await expect(guest).toHaveAttribute('data-state', 'stopped')

  await page.getByRole('button', { name: /^User menu/ }).click()
  await clickButton(page, 'Sign out')
  await signInWithCode()
  await expect(page.getByRole('alert')).toBeVisible()
  await server.stop()
  await lab.stop()
  rmSync(data, { recursive: true, force: true })
})
