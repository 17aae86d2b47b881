import { readFile } from 'node:fs/promises'
import { expect, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { getClusterResources } from '../support/proxmox.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

interface PendingCall {
  readonly approval: { readonly id: string }
}

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'three-nodes')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
  await server.api('/api/users', { name: 'observer', role: 'viewer', password: admin.password })
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

test('a tool is found and dry-run, and a denied request appears in the verified audit log', async ({
  page,
}) => {
  const pageErrors = collectPageErrors(page)
  const before = await getClusterResources(lab)
  await signIn(page, server.url, '/tools')
  await page.getByRole('searchbox', { name: 'Search tools' }).fill('unsaved')
  await page.getByRole('link', { name: 'Stop VM' }).click()
  await page.getByRole('textbox', { name: 'Guest', exact: true }).fill('104')
  await page.getByRole('button', { name: 'Dry run' }).click()
  await expect(page.getByText('Force stop ci (104) on pve3.')).toBeVisible()
  await checkAccessibility(page, 'a dry run')
  await page.getByRole('textbox', { name: 'Guest', exact: true }).fill('nobody')
  await page.getByRole('button', { name: 'Dry run' }).click()
  await expect(page.getByRole('alert')).toBeVisible()
  await page.goto(`${server.url}/tools/find_resource`)
  await page.getByRole('textbox', { name: 'Query', exact: true }).fill('ci')
  await page.getByRole('button', { name: 'Run tool' }).click()
  await expect(page.locator('.tool-result')).toContainText('"104"')

  const { approval } = await server.api<PendingCall>('/api/tools/execute', {
    tool: 'stop_vm',
    args: { guest: 104 },
  })
  await page.goto(`${server.url}/approvals/${approval.id}`)
  await expect(page.getByRole('button', { name: 'Approve or deny…' })).toBeVisible()
  await checkAccessibility(page, 'the approval page')
  await server.api(`/api/approvals/${approval.id}/decide`, { decision: 'deny', reason: 'not now' })
  await expect(page.getByText(/Denied by admin.*not now/)).toBeVisible()

  await page.goto(`${server.url}/audit`)
  await page.getByLabel('Action', { exact: true }).selectOption('stop_vm')
  await page.getByLabel('Verdict').selectOption('NEEDS_HUMAN')
  await expect(page.getByRole('table', { name: 'Audit log' }).locator('tbody tr')).toHaveCount(1)
  await page.getByRole('button', { name: 'Verify integrity' }).click()
  await expect(page.getByText(/The audit log is intact/)).toBeVisible()
  await checkAccessibility(page, 'the audit log')
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Export filtered results' }).click(),
  ])
  expect(file.suggestedFilename()).toBe('jarvis-audit.jsonl')
  const exported = (await readFile(await file.path(), 'utf8')).trimEnd().split('\n')
  expect(exported.map((line) => JSON.parse(line))).toMatchObject([
    { tool: 'stop_vm', verdict: 'NEEDS_HUMAN' },
  ])
  expect(await getClusterResources(lab)).toHaveLength(before.length)
  expect(pageErrors).toEqual([])
})

test('a viewer sees no actions', async ({ page }) => {
  const viewer = { user: 'observer', password: admin.password }
  await signIn(page, server.url, '/tools/stop_vm', viewer)
  await expect(page.getByText('Your role can run only read-only tools.')).toBeVisible()
  await expect(page.getByRole('button', { name: 'Run tool' })).toHaveCount(0)
  await page.goto(`${server.url}/c/lab/guest/104`)
  await expect(page.getByRole('heading', { name: 'ci', level: 1 })).toBeVisible()
  for (const name of ['Stop', 'Shut down', 'Reboot', 'Migrate…', 'Edit…']) {
    await expect(page.getByRole('button', { name, exact: true })).toHaveCount(0)
  }
  await expect(page.getByRole('button', { name: /Kill switch/ })).toHaveCount(0)
  await expect(page.getByRole('button', { name: /^Approvals/ })).toHaveCount(0)
})
