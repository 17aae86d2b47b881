import { expect, type Page } from '@playwright/test'
import type { Clone, RunningApp } from './clone.ts'
import { clickButton, trustCertificate } from './connect.ts'
import { applyAclCommand, createUnprivilegedToken } from './proxmox.ts'
import { liveIndicator } from './pageHelpers.ts'
import { admin, type Simulator } from './stack.ts'

async function openDashboard(page: Page): Promise<void> {
  await expect(page.getByRole('list', { name: 'Clusters' })).toContainText('live')
  await clickButton(page, 'To the screen')
  await expect(liveIndicator(page)).toHaveText('Live')
  await expect(page.getByRole('region', { name: 'Nodes' }).getByRole('listitem').first()).toBeVisible()
  await expect(page.locator('.guest[data-state="running"]').first()).toBeVisible()
}

/** Starts the clone with `./run.sh`, signs in with the printed password and keeps the demo cluster. */
export async function setUpDemo(page: Page, clone: Clone): Promise<RunningApp> {
  const jarvis = await clone.run('demo')
  await page.goto(await jarvis.waitForOutput(/Jarvis is ready at (\S+)/))
  await page.getByLabel('User').fill('admin')
  await page.getByLabel('Password').fill(await jarvis.waitForOutput(/Sign in as admin with (\S+)/))
  await clickButton(page, 'Sign in')
  await expect(page).toHaveURL(/\/setup$/)
  await clickButton(page, /^Keep the simulated home lab/)
  await clickButton(page, /^Go on without/)
  await clickButton(page, 'Later')
  await clickButton(page, /^Go on$/)
  await openDashboard(page)
  return jarvis
}

/** Starts the clone with `./run.sh --setup`, creates the account and connects a cluster whose token lacks privileges at first. */
export async function setUpCluster(page: Page, clone: Clone, lab: Simulator): Promise<RunningApp> {
  const jarvis = await clone.run('real', '--setup')
  await page.goto(await jarvis.waitForOutput(/(http\S+\/setup#\S+)/))
  await expect(page.getByText('The one-time link was recognized.')).toBeVisible()
  await page.getByLabel('Password', { exact: true }).fill(admin.password)
  await clickButton(page, 'Make the account')

  await clickButton(page, /^Connect a real cluster/)
  await trustCertificate(page, lab)

  await page.getByLabel('API token').fill(await createUnprivilegedToken(lab))
  await clickButton(page, 'Test it')
  await expect(page.getByText(/This token cannot see nodes, guests, storage/)).toBeVisible()
  await expect(page.getByText(/It lacks Sys\.Audit, VM\.Audit, Datastore\.Audit/)).toBeVisible()
  const cure = await page.locator('.cure pre').textContent()
  for (const line of cure?.split('\n') ?? []) {
    await applyAclCommand(lab, line)
  }
  await clickButton(page, 'Test again')
  await expect(page.getByText(/cannot see/)).toHaveCount(0)
  await clickButton(page, 'Add the cluster')
  await clickButton(page, /^Go on without/)
  await clickButton(page, 'Later')
  await clickButton(page, /^Ask me first/)
  await openDashboard(page)
  return jarvis
}
