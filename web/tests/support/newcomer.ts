import { expect, type Page } from '@playwright/test'
import type { Clone, Started } from './clone.ts'
import { press, trust } from './connect.ts'
import { grant, powerlessToken } from './proxmox.ts'
import { live } from './screen.ts'
import { admin, type Simulator } from './stack.ts'

async function openDashboard(page: Page): Promise<void> {
  await expect(page.getByRole('list', { name: 'Clusters' })).toContainText('live')
  await press(page, 'To the screen')
  await expect(live(page)).toHaveText('Live')
  await expect(page.getByRole('region', { name: 'Nodes' }).getByRole('listitem').first()).toBeVisible()
  await expect(page.locator('.guest[data-state="running"]').first()).toBeVisible()
}

/** Starts the clone with `./run.sh`, signs in with the printed password and keeps the demo cluster. */
export async function setUpDemo(page: Page, clone: Clone): Promise<Started> {
  const jarvis = await clone.run('demo')
  await page.goto(await jarvis.says(/Jarvis is ready at (\S+)/))
  await page.getByLabel('User').fill('admin')
  await page.getByLabel('Password').fill(await jarvis.says(/Sign in as admin with (\S+)/))
  await press(page, 'Sign in')
  await expect(page).toHaveURL(/\/setup$/)
  await press(page, /^Keep the simulated home lab/)
  await press(page, /^Go on without/)
  await press(page, 'Later')
  await press(page, /^Go on$/)
  await openDashboard(page)
  return jarvis
}

/** Starts the clone with `./run.sh --setup`, creates the account and connects a cluster whose token lacks privileges at first. */
export async function setUpCluster(page: Page, clone: Clone, lab: Simulator): Promise<Started> {
  const jarvis = await clone.run('real', '--setup')
  await page.goto(await jarvis.says(/(http\S+\/setup#\S+)/))
  await expect(page.getByText('The one-time link was recognized.')).toBeVisible()
  await page.getByLabel('Password', { exact: true }).fill(admin.password)
  await press(page, 'Make the account')

  await press(page, /^Connect a real cluster/)
  await trust(page, lab)

  await page.getByLabel('API token').fill(await powerlessToken(lab))
  await press(page, 'Test it')
  await expect(page.getByText(/This token cannot see nodes, guests, storage/)).toBeVisible()
  await expect(page.getByText(/It lacks Sys\.Audit, VM\.Audit, Datastore\.Audit/)).toBeVisible()
  const cure = await page.locator('.cure pre').textContent()
  for (const line of cure?.split('\n') ?? []) {
    await grant(lab, line)
  }
  await press(page, 'Test again')
  await expect(page.getByText(/cannot see/)).toHaveCount(0)
  await press(page, 'Add the cluster')
  await press(page, /^Go on without/)
  await press(page, 'Later')
  await press(page, /^Ask me first/)
  await openDashboard(page)
  return jarvis
}
