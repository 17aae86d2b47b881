import { chmodSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { sendApiRequest } from '../support/send.ts'
import { Sshd } from '../support/sshd.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

const passphrase = 'correct horse'
let lab: Simulator
let host: Sshd
let server: Server
let folder: string

/** Replaces a program that would modify the test machine. */
function writeFakeProgram(name: string, script: string): void {
  writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`)
  chmodSync(join(folder, name), 0o755)
}

test.beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'updates-'))
  writeFakeProgram('pct', 'shift 3; exec "$@"')
  for (const name of ['apt-mark', 'apt-cache', 'dpkg-query', 'find']) {
    writeFakeProgram(name, 'exit 0')
  }
  writeFakeProgram(
    'apt-get',
    `case "$*" in
      *--simulate*) [ -e ${folder}/done ] || echo 'Inst openssl [3.5.1-1] (3.5.1-1+deb13u1 Debian-Security:13/stable-security [amd64])';;
      *) touch ${folder}/done; echo 'Setting up openssl';;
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

test('lists node and container updates, and upgrades a container with the passphrase', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/c/lab/node/pve1')
  await page.getByRole('navigation', { name: 'Node sections' }).getByRole('link', { name: 'Updates' }).click()
  await expect(page.getByText(/^\d+ packages/)).toBeVisible()
  await expect(page.getByText(/ → /).first()).toBeVisible()
  const container = page.getByRole('list', { name: 'Containers on pve1' }).getByRole('listitem')
  await expect(container).toContainText('1 package')
  await expect(container).toContainText('1 security update')
  await checkAccessibility(page, 'updates of a node')

  await container.getByRole('button', { name: 'Upgrade' }).click()
  const dialog = page.getByRole('dialog')
  await expect(dialog).toContainText('openssl')
  await dialog.getByRole('button', { name: 'Upgrade container' }).click()
  expect(existsSync(join(folder, 'done'))).toBe(false)
  await dialog.getByLabel('Approval passphrase').fill(passphrase)
  await dialog.getByRole('button', { name: 'Approve' }).click()
  await expect(container).toContainText('Up to date')
  expect(existsSync(join(folder, 'done'))).toBe(true)
  expect(pageErrors).toEqual([])
})

test('lists the updates of all nodes, and explains missing container data', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/updates')
  for (const node of ['pve1', 'pve2', 'pve3']) {
    await expect(page.getByRole('region', { name: node })).toContainText(/\d+ packages/)
  }
  await expect(page.getByText(/SSH is not set up/)).toHaveText('SSH is not set up for pve2, pve3')
  await page.getByRole('region', { name: 'pve1' }).getByRole('button', { name: 'Show packages' }).click()
  await expect(page.getByRole('table', { name: 'Packages on pve1' })).toContainText(' → ')
  await checkAccessibility(page, 'updates of all nodes')
})
