import { expect, type Page } from '@playwright/test'
import type { Clone, RunningApp } from './clone.ts'
import { clickButton, trustCertificate } from './connect.ts'
import { liveIndicator, mainNavigation } from './pageHelpers.ts'
import { applyAclCommand, createUnprivilegedToken } from './proxmox.ts'
import { admin, type Simulator } from './stack.ts'

async function expectDashboard(page: Page): Promise<void> {
  await expect(liveIndicator(page)).toHaveText('Live')
  await expect(
    page
      .getByRole('region', { name: /^Nodes?$/ })
      .getByRole('link', { name: /, online$/ })
      .first(),
  ).toBeVisible()
  await mainNavigation(page)
    .getByRole('link', { name: /^Guests/ })
    .click()
  await expect(
    page
      .getByRole('row')
      .filter({ hasText: /running/i })
      .first(),
  ).toBeVisible()
}

/** Starts the clone with `./run.sh`, signs in with the printed password and waits for the demo's dashboard. */
export async function setUpDemo(page: Page, clone: Clone): Promise<RunningApp> {
  const jarvis = await clone.run('demo')
  await page.goto(await jarvis.waitForOutput(/Jarvis is ready at (\S+)/))
  await page.getByLabel('User', { exact: true }).fill('admin')
  await page.getByLabel('Password').fill(await jarvis.waitForOutput(/Sign in as admin with (\S+)/))
  await clickButton(page, 'Sign in')
  await expectDashboard(page)
  return jarvis
}

/** Starts the clone with `./run.sh --setup`, creates the account and connects a cluster whose token lacks privileges at first. */
export async function setUpCluster(page: Page, clone: Clone, lab: Simulator): Promise<RunningApp> {
  const jarvis = await clone.run('real', '--setup')
  await page.goto(await jarvis.waitForOutput(/(http\S+\/setup#\S+)/))
  await expect(page.getByText('Using the token from the setup link.')).toBeVisible()
  await page.getByLabel('Password', { exact: true }).fill(admin.password)
  await clickButton(page, 'Create account')

  await clickButton(page, /^Connect a Proxmox VE cluster/)
  await trustCertificate(page, lab)

  await page.getByLabel('API token').fill(await createUnprivilegedToken(lab))
  await clickButton(page, 'Test connection')
  await expect(page.getByText(/This token cannot see nodes, guests, storage/)).toBeVisible()
  await expect(page.getByText(/It lacks Sys\.Audit, VM\.Audit, Datastore\.Audit/)).toBeVisible()
  const commands = await page.locator('.command-snippet pre').textContent()
  for (const line of commands?.split('\n') ?? []) {
    await applyAclCommand(lab, line)
  }
  await clickButton(page, 'Test again')
  await expect(page.getByText(/cannot see/)).toHaveCount(0)
  await clickButton(page, 'Add cluster')
  await clickButton(page, 'Skip notifications')
  await clickButton(page, /^Continue without a model/)
  await clickButton(page, 'Skip passphrase')
  await clickButton(page, 'Skip recovery key')
  await clickButton(page, /^Ask first/)
  await clickButton(page, 'Skip SSH')
  await expect(page.getByRole('list', { name: 'Clusters' })).toContainText('Live')
  await clickButton(page, 'Open dashboard')
  await expectDashboard(page)
  return jarvis
}
