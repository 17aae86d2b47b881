import { expect, type Page, test } from '@playwright/test'
import { FastClock } from '../support/clock.ts'
import {
  checkAccessibility,
  collectPageErrors,
  guestTable,
  liveIndicator,
  openSection,
  readGuestList,
  signIn,
} from '../support/pageHelpers.ts'
import { getClusterResources } from '../support/proxmox.ts'
import { Server, Simulator } from '../support/stack.ts'

const toGib = (bytes: number) =>
  bytes / 2 ** 30 >= 100 ? Math.round(bytes / 2 ** 30) : (bytes / 2 ** 30).toFixed(1)

const nodeTable = (page: Page) => page.getByRole('table', { name: 'Nodes' })
const nodeRow = (page: Page, name: string) =>
  nodeTable(page)
    .getByRole('row')
    .filter({ has: page.getByRole('rowheader', { name }) })

test.describe.configure({ mode: 'serial' })

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  const clock = new FastClock()
  lab = await Simulator.start('--scenario', 'homelab', ...clock.flags)
  server = await Server.start([{ key: 'home', name: 'Home lab', simulator: lab }], clock.settings)
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

test('shows the cluster’s nodes and guests with their metrics', async ({ page }) => {
  const errors = collectPageErrors(page)
  await signIn(page, server.url)
  await expect(liveIndicator(page)).toHaveText('Live')
  const resources = await getClusterResources(lab)
  const nodes = resources.filter((row) => row.type === 'node')
  const guests = resources.filter((row) => row.type === 'qemu' || row.type === 'lxc')
  expect(nodes).toHaveLength(3)
  expect(guests.length).toBeGreaterThan(15)

  const running = guests.filter((guest) => guest.status === 'running').length
  const total = guests.filter((guest) => guest.template !== 1).length
  await expect(page.getByRole('list', { name: 'Key figures' })).toContainText(
    `Guests running ${running}/${total}`,
  )

  await openSection(page, 'Nodes')
  await expect(nodeTable(page).getByRole('rowheader')).toHaveCount(nodes.length)
  for (const node of nodes) {
    await expect(nodeRow(page, node.node)).toContainText(/online/i)
    await nodeRow(page, node.node).getByRole('link', { name: node.node, exact: true }).click()
    const usage = page.getByRole('region', { name: 'Usage', exact: true })
    await expect(usage).toContainText(`of ${toGib(node.maxmem ?? 0)} GiB`)
    await expect(usage).toContainText(`CPU (${node.maxcpu} cores)`)
    await page.goBack()
  }

  const rows = await readGuestList(page)
  expect([...rows.keys()].sort((a, b) => a - b)).toEqual(
    guests.map((guest) => guest.vmid).sort((a, b) => (a ?? 0) - (b ?? 0)),
  )
  for (const guest of guests) {
    const row = rows.get(guest.vmid ?? 0)
    expect(row?.state, guest.name).toBe(guest.template === 1 ? 'template' : guest.status)
    expect(row?.text).toContain(guest.name)
    for (const text of [String(guest.vmid), guest.node, guest.type === 'qemu' ? 'VM' : 'CT']) {
      expect(row?.text).toContain(text)
    }
  }

  const cluster = await server.api<{ nodes: unknown[]; guests: { vmid: number; memory: number | null }[] }>(
    '/api/clusters/home',
  )
  expect(cluster.nodes).toHaveLength(nodes.length)
  expect(cluster.guests.map((guest) => guest.vmid).sort()).toEqual(guests.map((guest) => guest.vmid).sort())
  expect(errors).toEqual([])
})

test('finds a guest by search, filter, sort and keyboard', async ({ page }) => {
  await signIn(page, server.url)
  const table = guestTable(page)
  const container = (await getClusterResources(lab)).find(
    (row) => row.type === 'lxc' && row.status === 'running',
  )
  if (!container?.name) {
    throw new Error('the lab has no running container')
  }
  await openSection(page, 'Guests')
  await page.getByLabel('Search guests').fill(container.name)
  await expect(table.getByRole('rowheader').first()).toContainText(container.name)
  await page.getByLabel('Search guests').fill('')
  await expect(page).toHaveURL(/\/guests$/)
  await page.getByRole('combobox', { name: 'Status', exact: true }).selectOption('stopped')
  await expect(table.getByRole('cell', { name: 'Running' })).toHaveCount(0)
  await expect(table.getByRole('cell', { name: 'Stopped' }).first()).toBeVisible()
  await page.getByRole('combobox', { name: 'Status', exact: true }).selectOption('')
  await expect(table.getByRole('cell', { name: 'Running' }).first()).toBeVisible()
  await table.getByRole('button', { name: 'ID', exact: true }).click()
  await table.getByRole('rowheader').first().getByRole('link').first().focus()
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/\/c\/home\/guest\/\d+$/)
  await page.reload()
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
  await page.goBack()
  await expect(table).toBeVisible()
})

test('shows a node that loses power as offline', { tag: '@journey' }, async ({ page }) => {
  await signIn(page, server.url)
  await expect(liveIndicator(page)).toHaveText('Live')
  const node = Object.keys(lab.ready.fingerprints).at(-1) ?? ''
  await openSection(page, 'Nodes')
  await expect(nodeRow(page, node)).toContainText(/online/i)
  const fault = await lab.injectFault('node-off', node)
  await expect(nodeRow(page, node)).toContainText(/offline/i)
  await openSection(page, 'Overview')
  await expect(page.getByTestId('health')).toContainText(`${node} is offline`, { ignoreCase: true })
  await lab.clearFault(fault)
})

test('reconnects to a restarted server without a reload', async ({ page }) => {
  const errors = collectPageErrors(page)
  await signIn(page, server.url, '/c/home/nodes')
  await expect(liveIndicator(page)).toHaveText('Live')
  await page.evaluate(() => {
    document.body.dataset.mark = 'same page'
  })
  await server.kill()
  await expect(liveIndicator(page)).toHaveText('Reconnecting')
  await expect(page.getByText('Reconnecting to Jarvis.')).toBeVisible()
  await expect(nodeTable(page).getByRole('rowheader')).toHaveCount(3)
  await server.run()
  await expect(liveIndicator(page)).toHaveText('Live')
  expect(await page.evaluate(() => document.body.dataset.mark)).toBe('same page')
  await expect(page).toHaveURL(/\/c\/home\/nodes$/)
  expect(errors).toEqual([])
})

test('reports an unreachable cluster and never calls it healthy', async ({ page }) => {
  await signIn(page, server.url)
  const fault = await lab.injectFault('errors', '*', { status: '500' })
  await expect(liveIndicator(page)).toHaveText('Unreachable', { timeout: 90_000 })
  await expect(page.getByTestId('health')).not.toContainText('All is well')
  await checkAccessibility(page, 'unreachable cluster')
  await expect(page.getByText(/Cluster unreachable since \d\d:\d\d/)).toBeVisible()
  await lab.clearFault(fault)
  await expect(liveIndicator(page)).toHaveText('Live')
})
