import { expect, test } from '@playwright/test'
import { clickButton } from '../support/connect.ts'
import { NodeSandbox } from '../support/nodeSandbox.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server
let nodes: NodeSandbox | undefined

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'three-nodes')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
  nodes?.stop()
})

test('tells an operator to ask an administrator', async ({ page }) => {
  const operator = { user: 'olga', password: admin.password }
  await server.api('/api/users', { name: operator.user, password: operator.password, role: 'operator' })
  await signIn(page, server.url, '/c/lab/node/pve1/shell', operator)
  await clickButton(page, 'Open shell')
  await expect(page.getByRole('dialog', { name: 'SSH is not set up' })).toContainText('Ask an administrator')
  await expect(page.getByRole('button', { name: 'Generate key' })).toHaveCount(0)
})

test('Update leads to the setup, one pasted command enables all nodes, and another removes the access', async ({
  page,
}) => {
  test.skip(!NodeSandbox.isAvailable, 'creates an account in a copy of /etc, which requires root and sudo')
  const sandbox = await NodeSandbox.start(lab.ready.endpoints.map((endpoint) => new URL(endpoint).hostname))
  nodes = sandbox
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/c/lab/updates')
  await expect(page.getByText(/needs SSH/)).toHaveText('Updating nodes and containers needs SSH.')
  await page
    .getByRole('row')
    .filter({ has: page.getByRole('link', { name: 'pve1', exact: true }) })
    .getByRole('button', { name: 'Update…' })
    .click()

  const dialog = page.getByRole('dialog', { name: 'Set up SSH' })
  await expect(dialog).toContainText('amounts to root access')
  await clickButton(page, 'Generate key')
  await clickButton(page, 'Edit addresses')
  await page.getByLabel('Port', { exact: true }).fill(String(sandbox.port))
  await clickButton(page, 'Save addresses')
  await expect(dialog.getByRole('listitem').first()).toContainText(`:${sandbox.port}`)
  await checkAccessibility(page, 'the setup command')
  const printed = sandbox.paste(await dialog.getByRole('textbox', { name: 'Command' }).inputValue())

  await clickButton(page, 'Test all nodes')
  await clickButton(page, 'Verify host keys')
  const hostKeys = printed.trim().replaceAll('Host key of ', '').split('\n')
  expect(hostKeys).toHaveLength(3)
  await expect(page.locator('.ssh-host-key')).toHaveText(hostKeys)
  await clickButton(page, 'Accept keys')
  await expect(dialog).toContainText('SSH works on all nodes.')
  await expect(dialog).not.toContainText('no sudo rules')
  await dialog.getByRole('button', { name: 'Close', exact: true }).click()
  await expect(page.getByText(/needs SSH/)).toHaveCount(0)

  await page.goto(`${server.url}/c/lab/node/pve2/files/%2Fetc%2Fpve%2Fstorage.cfg`)
  await expect(page.getByText('dir: local')).toBeVisible()
  await page.goto(`${server.url}/c/lab/node/pve3/shell`)
  await clickButton(page, 'Open shell')
  await expect(page.getByRole('region', { name: 'Terminal on pve3' })).toContainText('jarvis-ssh@')

  await page.goto(`${server.url}/settings/ssh`)
  await clickButton(page, 'Turn off SSH')
  await page.getByRole('dialog').getByRole('button', { name: 'Turn off SSH' }).click()
  await expect(page.getByText('An administrator turned off SSH.')).toBeVisible()
  await expect(page.getByText(/^Turned off SSH/)).toBeVisible()
  const removed = sandbox.paste(await page.getByRole('textbox', { name: 'Command' }).inputValue())
  expect(removed).toContain('Removed the account jarvis-ssh from pve3.')
  expect(sandbox.paste('ls /home /etc/sudoers.d; cat /etc/passwd')).not.toContain('jarvis-ssh')
  expect(pageErrors).toEqual([])
})
