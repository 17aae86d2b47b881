import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, type Locator, type Page, test } from '@playwright/test'
import { createNodeFolder } from '../support/nodeFolder.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Sshd } from '../support/sshd.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let host: Sshd
let server: Server
let nodeRoot: string

test.beforeAll(async () => {
  nodeRoot = createNodeFolder('host-config-')
  mkdirSync(join(nodeRoot, 'bin'))
  mkdirSync(join(nodeRoot, 'etc/pve/priv'), { recursive: true })
  writeFileSync(join(nodeRoot, 'etc/pve/priv/token.cfg'), 'must stay on the node\n')
  // The node's tar archives this folder instead of the machine's own files.
  const tar = `#!/bin/sh\nfor a; do shift; [ "$a" != / ] || a='${nodeRoot}'; set -- "$@" "$a"; done\nexec /usr/bin/tar "$@"\n`
  writeFileSync(join(nodeRoot, 'bin/tar'), tar, { mode: 0o755 })
  writeFileSync(join(nodeRoot, 'bin/sudo'), '#!/bin/sh\nshift 2\nexec "$@"\n', { mode: 0o755 })
  lab = await Simulator.start('--scenario', 'homelab')
  host = await Sshd.start()
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], {
    ...host.settings('atlas'),
    Jarvis__Ssh__Hosts__0__Path: `${nodeRoot}/bin:/usr/bin:/bin`,
  })
  await host.accept(server, 'lab', 'atlas')
})

test.afterAll(async () => {
  await server?.stop()
  host?.stop()
  await lab?.stop()
  rmSync(nodeRoot, { recursive: true, force: true })
})

async function download(page: Page, button: Locator): Promise<{ name: string; content: Buffer }> {
  const [file] = await Promise.all([page.waitForEvent('download'), button.click()])
  return { name: file.suggestedFilename(), content: readFileSync(await file.path()) }
}

test('restores a file from a backup after confirming the password', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/c/lab/guest/101/backups')
  // The server asks for the password ten minutes after the sign-in.
  await page.route(
    /\/backup-files\?/,
    (route) => route.fulfill({ status: 403, json: { code: 'PASSWORD_NEEDED' } }),
    { times: 1 },
  )
  await page.getByRole('button', { name: 'Browse files' }).first().click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Your password').fill(admin.password)
  await dialog.getByRole('button', { name: 'Confirm', exact: true }).click()
  await dialog.getByRole('button', { name: 'root.pxar.didx', exact: true }).click()
  await dialog.getByRole('button', { name: 'etc', exact: true }).click()

  const file = await download(page, dialog.getByRole('button', { name: 'Download hostname' }))

  expect([file.name, file.content.toString()]).toEqual(['hostname', 'pihole\n'])
  await checkAccessibility(page, 'file restore')
  expect(pageErrors.filter((error) => !error.includes('403'))).toEqual([])
})

test('backs up a node’s configuration, shows a change and downloads it', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/c/lab/backups/hosts')
  const row = page.getByRole('row', { name: /atlas/ })
  for (const [index, keyboard] of ['en-us', 'de'].entries()) {
    writeFileSync(join(nodeRoot, 'etc/pve/datacenter.cfg'), `keyboard: ${keyboard}\n`)
    await row.getByRole('button', { name: 'Back up now' }).click()
    await expect(row.getByRole('button', { name: `View versions (${index + 1})` })).toBeVisible()
  }
  await expect(row).toContainText('Backed up')

  await row.getByRole('button', { name: 'View versions' }).click()
  const diff = page.getByRole('table', { name: 'Changes to /etc/pve/datacenter.cfg' })
  await expect(diff.locator('[data-kind=removed]')).toContainText('keyboard: en-us')
  await expect(diff.locator('[data-kind=added]')).toContainText('keyboard: de')
  await checkAccessibility(page, 'host configuration versions')

  const archive = await download(page, page.getByRole('button', { name: 'Download archive' }))
  expect(gunzipSync(archive.content).toString()).toContain('keyboard: de')
  expect(gunzipSync(archive.content).toString()).not.toContain('must stay on the node')
  expect(pageErrors).toEqual([])
})
