import { expect, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'

const RUNBOOK = `name: start-crashed
trigger:
  alert: guest-crashed
steps:
  - tool: start_vm
    args:
      guest: \${guest}
`

let lab: Simulator
let server: Server

test.beforeEach(async () => {
  lab = await Simulator.start('--scenario', 'three-nodes')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
})

test.afterEach(async () => {
  await server?.stop()
  await lab?.stop()
})

test('corrects, saves, edits and deletes a runbook', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/c/lab/automation/runbooks')
  const panel = page.getByRole('region', { name: 'Custom runbooks' })
  const editor = page.getByRole('textbox', { name: 'Runbook YAML' })
  const save = page.getByRole('button', { name: 'Save runbook' })

  await panel.getByRole('button', { name: 'Create runbook…' }).click()
  await expect(page.getByText('Reboot container (needs approval)')).toBeVisible()
  await editor.fill(RUNBOOK.replace('start_vm', 'destroy_vm'))
  await expect(page.getByRole('dialog')).toContainText('this tool is never allowed')
  await expect(save).toBeDisabled()
  await page.getByRole('button', { name: 'Line 5' }).click()
  await expect(editor).toBeFocused()
  await checkAccessibility(page, 'the runbook editor')

  await editor.fill(RUNBOOK)
  await expect(page.getByRole('region', { name: 'Past problems' })).toContainText('None recorded')
  await save.click()
  await expect(panel).toContainText('start-crashed')
  await expect(page.getByRole('button', { name: 'Disable Start crashed', exact: true })).toBeVisible()

  await panel.getByRole('button', { name: 'Edit start-crashed' }).click()
  await editor.fill(`${RUNBOOK}approval: always\n`)
  await save.click()
  await expect(panel).toContainText('Start VM (needs approval)')

  await panel.getByRole('button', { name: 'Delete start-crashed' }).click()
  await page.getByRole('button', { name: 'Delete runbook' }).click()
  await expect(panel).toContainText('No custom runbooks')
  expect(pageErrors).toEqual([])
})
