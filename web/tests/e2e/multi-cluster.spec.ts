import { expect, type Page, test } from '@playwright/test'
import { FastClock } from '../support/clock.ts'
import { liveIndicator, readGuestList, signIn } from '../support/pageHelpers.ts'
import { getClusterResources, proxmoxRequest } from '../support/proxmox.ts'
import { Server, Simulator } from '../support/stack.ts'

let east: Simulator
let west: Simulator
let server: Server

test.beforeAll(async () => {
  const clock = new FastClock()
  east = await Simulator.start('--scenario', 'three-nodes', '--seed', '1', ...clock.flags)
  west = await Simulator.start('--scenario', 'three-nodes', '--seed', '2', ...clock.flags)
  server = await Server.start(
    [
      { key: 'east', name: 'East', simulator: east },
      { key: 'west', name: 'West', simulator: west },
    ],
    clock.settings,
  )
})

test.afterAll(async () => {
  await server?.stop()
  await east?.stop()
  await west?.stop()
})

const readGuestStates = async (page: Page) =>
  [...(await readGuestList(page)).values()].map(({ vmid, state }) => `${vmid} ${state}`)
const clusterLink = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Clusters' }).getByRole('link', { name })
const pageStatus = (page: Page) => page.getByRole('main').locator('.badge').first()
const openClusterSelector = (page: Page) => page.getByRole('button', { name: /^Cluster:/ }).click()

test('guest and storage pages show only their own cluster’s data', async ({ page }) => {
  const rows = await getClusterResources(west)
  const guest = rows.find((row) => row.type === 'qemu' && row.template !== 1 && row.status === 'running')
  const [node] = Object.keys(west.ready.fingerprints)
  if (!guest || !node) {
    throw new Error('the cluster has no running VM')
  }
  const api = `/nodes/${guest.node}/qemu/${guest.vmid}`
  await proxmoxRequest(west, 'PUT', `${api}/config`, { cores: '7' })
  await proxmoxRequest(west, 'POST', `${api}/snapshot`, { snapname: 'west-only' })
  await expect
    .poll(() => proxmoxRequest(west, 'GET', `${api}/snapshot`))
    .toContainEqual(expect.objectContaining({ name: 'west-only' }))
  const offline = await west.injectFault('storage-offline', 'local', { node })
  const open = (cluster: string, path: string) => page.goto(`${server.url}/c/${cluster}${path}`)

  await signIn(page, server.url, `/c/west/guest/${guest.vmid}/snapshots`)
  const snapshots = page.getByRole('region', { name: 'Snapshots' })
  await expect(snapshots).toContainText('west-only')
  await open('east', `/guest/${guest.vmid}/snapshots`)
  await expect(snapshots.getByText('No snapshots')).toBeVisible()

  const tasks = page.getByRole('region', { name: 'Tasks' })
  await open('west', `/guest/${guest.vmid}/tasks`)
  await expect(tasks).toContainText(/snapshot/i)
  await open('east', `/guest/${guest.vmid}/tasks`)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(`${guest.name} (${guest.vmid})`)
  await expect(tasks).not.toContainText(/snapshot/i)

  const config = page.locator('.guest-settings > div').filter({ hasText: 'CPU cores' })
  await open('west', `/guest/${guest.vmid}/config`)
  // The VM is running, so the change is pending until its next start.
  await expect(config).toContainText('Pending 7')
  await open('east', `/guest/${guest.vmid}/config`)
  await expect(config).toContainText(/cores\s*\d/i)
  await expect(config).not.toContainText('7')

  await open('west', `/storage/${node}/local`)
  await expect(pageStatus(page)).toHaveText('Unknown')
  await open('east', `/storage/${node}/local`)
  await expect(pageStatus(page)).toHaveText('Available')
  await west.clearFault(offline)
})

test('two clusters that share names and ids are never mixed', async ({ page }) => {
  await signIn(page, server.url, '/c/east')
  await expect(liveIndicator(page)).toHaveText('Live')
  const nodes = Object.keys(east.ready.fingerprints)
  expect(Object.keys(west.ready.fingerprints)).toEqual(nodes)
  const node = nodes.at(-1) ?? ''
  const guest = (await getClusterResources(west)).find(
    (row) => row.type !== 'node' && row.status === 'running' && !row.hastate && row.node !== node && row.vmid,
  )
  const before = await readGuestStates(page)

  await west.injectFault('node-off', node)
  await west.injectFault('guest-crash', String(guest?.vmid))
  await page.goto(`${server.url}/c/east`)
  await openClusterSelector(page)
  await clusterLink(page, 'West').click()
  await expect(page).toHaveURL(/\/c\/west$/)
  await expect(page.getByRole('link', { name: `${node}, offline` })).toBeVisible()
  await expect(page.getByTestId('health')).toContainText('offline')
  await expect.poll(() => readGuestStates(page)).toContain(`${guest?.vmid} stopped`)

  await openClusterSelector(page)
  await expect(clusterLink(page, 'West').getByRole('img', { name: 'Critical' })).toBeVisible()
  await expect(clusterLink(page, 'East').getByRole('img', { name: /^(Healthy|Warning)$/ })).toBeVisible()
  await clusterLink(page, 'East').click()
  await expect(page).toHaveURL(/\/c\/east/)
  expect(await readGuestStates(page)).toEqual(before)
  await page.goto(`${server.url}/c/east`)
  await expect(page.getByRole('link', { name: `${node}, online` })).toBeVisible()
  await expect(page.getByTestId('health')).not.toContainText(`${node} is offline`)

  await page.goto(`${server.url}/c/west/node/${node}`)
  await expect(pageStatus(page)).toHaveText('Offline')
  await page.goto(`${server.url}/c/east/node/${node}`)
  await expect(pageStatus(page)).toHaveText('Online')
  await page.goto(`${server.url}/c/east/activity`)
  await expect(page.getByRole('list', { name: 'Events, newest first' })).toBeVisible()
  await expect(page.locator('.event-list .event', { hasText: 'offline' })).toHaveCount(0)
})
