import { chmodSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { sendApiRequest } from '../support/send.ts'
import { Sshd } from '../support/sshd.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

const word = 'correct horse'
let lab: Simulator
let host: Sshd
let server: Server
let folder: string

/** A program of the host, which takes the place of one that would change this machine. */
function standIn(name: string, script: string): void {
  writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`)
  chmodSync(join(folder, name), 0o755)
}

test.beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'updates-'))
  standIn('pct', 'shift 3; exec "$@"')
  standIn('apt-mark', 'exit 0')
  standIn(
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
  await sendApiRequest(server, 'PUT', '/api/keyword', { password: admin.password, keyword: word })
})

test.afterAll(async () => {
  await server?.stop()
  host?.stop()
  await lab?.stop()
  rmSync(folder, { recursive: true, force: true })
})

test('what can be upgraded is seen for nodes and containers, and upgraded with the keyword', async ({
  page,
}) => {
  const found = collectPageErrors(page)
  await signIn(page, server.url, '/c/lab/node/pve1')
  await page.getByRole('link', { name: 'Updates', exact: true }).click()
  await expect(page.getByText(/^\d+ packages/)).toBeVisible()
  await page.getByText('Which').click()
  await expect(page.getByText(/ → /).first()).toBeVisible()
  const container = page.getByRole('list', { name: 'Containers on pve1' }).getByRole('listitem')
  await expect(container).toContainText('1 package')
  await expect(container).toContainText('1 for security')
  await checkAccessibility(page, 'updates of a node')

  await container.getByRole('button', { name: 'Upgrade' }).click()
  const dialog = page.getByRole('dialog')
  await expect(dialog).toContainText('openssl')
  await dialog.getByRole('button', { name: 'Go on to the keyword' }).click()
  expect(existsSync(join(folder, 'done'))).toBe(false)
  await dialog.getByLabel('Approval keyword').fill(word)
  await dialog.getByRole('button', { name: 'Approve' }).click()
  await expect(container).toContainText('up to date')
  expect(existsSync(join(folder, 'done'))).toBe(true)
  expect(found).toEqual([])
})

test('all nodes stand on one page, and say what is not known', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/updates')
  for (const node of ['pve1', 'pve2', 'pve3']) {
    await expect(page.getByRole('region', { name: node })).toContainText('packages')
  }
  await expect(page.getByRole('region', { name: 'pve2' })).toContainText(
    'What its containers could upgrade is not known. SSH is not set up for the node pve2',
  )
  await checkAccessibility(page, 'updates of all nodes')
})
