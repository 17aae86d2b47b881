import { expect, test } from '@playwright/test'
import { clickButton, trustCertificate } from '../support/connect.ts'
import { documented, startWithDocumentedToken } from '../support/documentedToken.ts'
import { checkAccessibility, signIn } from '../support/pageHelpers.ts'
import { Server, type Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  lab = await startWithDocumentedToken(['monitor 7 8 9'], '--scenario', 'three-nodes')
  server = await Server.start([])
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

test('a cluster is added with the documented monitor-only token, and a disabled action names the missing privilege', async ({
  page,
}) => {
  await signIn(page, server.url, '/settings/clusters')
  await clickButton(page, 'Connect cluster')
  await trustCertificate(page, lab)
  const commands = page.locator('.command-snippet pre')
  await expect(page.getByText(/They are for Proxmox VE 9\.\d/)).toBeVisible()
  await expect(commands).toHaveJSProperty('textContent', documented('monitor 7 8 9'))

  await page.getByText('Optional extras').click()
  await page.getByLabel(/^List backups/).check()
  await expect(page.getByLabel(/^List backups/)).toHaveAccessibleDescription(/Risk: .*deleting backups/)
  await expect(commands).toHaveJSProperty(
    'textContent',
    `${documented('monitor 7 8 9')}\n${documented('JarvisBackups')}`,
  )
  await checkAccessibility(page, 'monitor only, with an extra')

  await page.getByRole('radio', { name: 'Monitor and manage', exact: true }).check()
  await expect(commands).toHaveJSProperty('textContent', documented('manage 9'))
  await page.getByLabel('API token').fill(lab.ready.pveumToken ?? '')
  await clickButton(page, 'Test connection')
  await expect(page.getByText(/To manage the cluster, this token also needs .*VM\.PowerMgmt/)).toBeVisible()

  await clickButton(page, 'Back')
  await page.getByRole('radio', { name: 'Monitor only', exact: true }).check()
  await clickButton(page, 'Test connection')
  await clickButton(page, 'Add cluster')
  await expect(page.getByRole('list', { name: 'Clusters' })).toContainText('Live')

  await page.goto(`${server.url}/c/lab/guest/105`)
  await expect(page.getByRole('button', { name: 'Start', exact: true })).toBeDisabled()
  await page
    .getByRole('group', { name: 'Actions for spare' })
    .getByRole('button', { name: 'Show missing privileges' })
    .click()
  const dialog = page.getByRole('dialog', { name: 'Missing privileges' })
  await checkAccessibility(page, 'missing privileges')
  await expect(dialog.getByText(/jarvis@pve!jarvis lacks VM\.PowerMgmt on \/vms\/105/).first()).toBeVisible()
  const fix = dialog.locator('.command-snippet pre').first()
  await expect(fix).toContainText('pveum role add Jarvis-start_vm --privs VM.PowerMgmt')
  await expect(fix).toContainText("--roles Jarvis-start_vm --users jarvis@pve --tokens 'jarvis@pve!jarvis'")
})
