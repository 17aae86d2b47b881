import { expect, type Page, test } from '@playwright/test'
import { FastClock } from '../support/clock.ts'
import { clickButton, connectCluster } from '../support/connect.ts'
import { collectPageErrors, liveIndicator, readGuestList, signIn } from '../support/pageHelpers.ts'
import { getClusterResources, proxmoxRequest } from '../support/proxmox.ts'
import { Server, Simulator } from '../support/stack.ts'

test.describe.configure({ mode: 'serial' })

let east: Simulator
let west: Simulator
let server: Server

test.beforeAll(async () => {
  const clock = new FastClock()
  east = await Simulator.start('--scenario', 'three-nodes', '--seed', '1', ...clock.flags)
  west = await Simulator.start('--scenario', 'three-nodes', '--seed', '2', ...clock.flags)
  server = await Server.start([], { ...clock.settings, Jarvis__Setup__Offer: 'false' })
})

test.afterAll(async () => {
  await server?.stop()
  await east?.stop()
  await west?.stop()
})

const NAME = 'only-in-the-west'
const searchResults = (page: Page) => page.getByRole('listbox', { name: 'Results' }).getByRole('option')

async function search(page: Page, text: string) {
  await page.keyboard.press('Control+k')
  await expect(page.getByRole('combobox', { name: 'Search', exact: true })).toBeFocused()
  await page.keyboard.type(text)
}

async function expectGuestsToMatch(page: Page, simulator: Simulator) {
  const expected = (await getClusterResources(simulator)).filter(
    ({ type }) => type === 'qemu' || type === 'lxc',
  )
  await expect(async () => {
    const shown = [...(await readGuestList(page)).values()]
    expect(shown.map(({ vmid, state }) => `${vmid} ${state}`).sort()).toEqual(
      expected.map(({ vmid, template, status }) => `${vmid} ${template === 1 ? 'template' : status}`).sort(),
    )
    for (const { vmid, name } of expected) {
      expect(shown.find((row) => row.vmid === String(vmid))?.text).toContain(name)
    }
  }).toPass()
}

test('two clusters with the same node names and guest IDs are added and kept apart', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/settings/clusters')
  await expect(liveIndicator(page)).toHaveText('No clusters')
  await connectCluster(page, east, 'East')
  await connectCluster(page, west, 'West')
  expect(Object.keys(east.ready.fingerprints)).toEqual(Object.keys(west.ready.fingerprints))

  const vms = (await getClusterResources(west)).filter((row) => row.type === 'qemu' && row.template !== 1)
  const [renamed] = vms
  const crashed = vms.find((row) => row !== renamed && row.status === 'running' && !row.hastate)
  if (!renamed || !crashed) {
    throw new Error('the cluster has too few guests')
  }
  await proxmoxRequest(west, 'PUT', `/nodes/${renamed.node}/qemu/${renamed.vmid}/config`, { name: NAME })
  await west.injectFault('guest-crash', String(crashed.vmid))

  await page.goto(`${server.url}/c/west/guests`)
  await expect(page.getByRole('table', { name: 'Guests' })).toContainText(NAME)
  await expectGuestsToMatch(page, west)
  await page.goto(`${server.url}/c/east/guests`)
  await expectGuestsToMatch(page, east)
  await expect(page.getByRole('table', { name: 'Guests' })).not.toContainText(NAME)

  await page.goto(`${server.url}/c/west/guest/${renamed.vmid}`)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(`${NAME} (${renamed.vmid})`)
  await expect(page).toHaveTitle(`${NAME} · West · Jarvis`)
  await page.goto(`${server.url}/c/east/guest/${renamed.vmid}`)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(`${renamed.name} (${renamed.vmid})`)
  await expect(page).toHaveTitle(`${renamed.name} · East · Jarvis`)

  await search(page, String(crashed.vmid))
  await expect(
    searchResults(page)
      .filter({ hasText: `(${crashed.vmid})` })
      .filter({ hasText: `${crashed.node} · East` }),
  ).toHaveCount(1)
  await expect(
    searchResults(page)
      .filter({ hasText: `(${crashed.vmid})` })
      .filter({ hasText: `${crashed.node} · West` }),
  ).toHaveCount(1)
  await searchResults(page)
    .filter({ hasText: `(${crashed.vmid})` })
    .filter({ hasText: `${crashed.node} · West` })
    .click()
  await expect(page).toHaveURL(`${server.url}/c/west/guest/${crashed.vmid}`)
  await expect(page.locator('.guest-status')).toHaveText('Stopped')
  await page.goto(`${server.url}/c/east/guest/${crashed.vmid}`)
  await expect(page.locator('.guest-status')).toHaveText('Running')

  const stopEvents = page
    .locator('.event-list .event', { hasText: crashed.name ?? '' })
    .filter({ hasText: /stopped/ })
  await page.goto(`${server.url}/c/west/activity`)
  await expect(stopEvents.first()).toBeVisible()
  await page.goto(`${server.url}/c/east/activity`)
  await expect(page.getByRole('heading', { name: 'Events', exact: true })).toBeVisible()
  await expect(page.getByText('Loading events')).toHaveCount(0)
  await expect(stopEvents).toHaveCount(0)
  expect(pageErrors).toEqual([])
})

test('pausing, resuming and removing a cluster updates other browsers', async ({ page, browser }) => {
  await signIn(page, server.url, '/settings/clusters')
  const otherContext = await browser.newContext()
  const [onWest, onEast] = [await otherContext.newPage(), await otherContext.newPage()]
  const pageErrors = [page, onWest, onEast].map(collectPageErrors)
  await signIn(onWest, server.url, '/c/west')
  await onEast.goto(`${server.url}/c/east`)
  await expect(liveIndicator(onWest)).toHaveText('Live')
  await expect(liveIndicator(onEast)).toHaveText('Live')

  await clickButton(page, 'Pause West')
  await expect(liveIndicator(onWest)).toHaveText('Paused')
  await expect(onWest.locator('.banner').filter({ hasText: 'Monitoring is paused.' })).toBeVisible()
  await expect(liveIndicator(onEast)).toHaveText('Live')
  await clickButton(page, 'Resume West')
  await expect(liveIndicator(onWest)).toHaveText('Live')

  await clickButton(page, 'Remove West')
  await expect(page.getByRole('list', { name: 'Will be deleted' })).toContainText('Schedules and their runs')
  await expect(page.getByRole('list', { name: 'Will be kept' })).toContainText('Host configuration backups')
  await page.getByRole('dialog').getByRole('button', { name: 'Remove' }).click()
  await expect(page.getByRole('list', { name: 'Clusters' })).not.toContainText('West')
  await expect(onWest.getByText('Cluster not found')).toBeVisible()
  await expect(liveIndicator(onEast)).toHaveText('Live')
  await expect(onEast.getByRole('button', { name: /^Cluster:/ })).toHaveCount(0)
  await onWest.reload()
  await expect(onWest.getByText('Cluster not found')).toBeVisible()
  await expect(liveIndicator(onWest)).toHaveCount(0)
  await expect(onWest.locator('.loading, .card')).toHaveCount(0)
  await onWest.getByRole('link', { name: 'Go to the overview' }).click()
  await expect(onWest).toHaveURL(`${server.url}/c/east`)
  await expectGuestsToMatch(onWest, east)
  expect(pageErrors).toEqual([[], [], []])
  await otherContext.close()
})
