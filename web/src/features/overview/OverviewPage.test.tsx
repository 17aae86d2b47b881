import { act, fireEvent, screen, within } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import {
  buildClusterView,
  buildGuest,
  buildNode,
  clusterHeader,
} from '../../../tests/support/clusterFixtures.ts'
import { healthDetails, healthProblem } from '../../../tests/support/health.ts'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { buildFix, buildProblem, problemsReply } from '../../../tests/support/problems.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import type { ClusterView } from '../../contract/hubs.gen.ts'
import type { Problem } from '../../contract/rest.gen.ts'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { useSessionStore } from '../auth/store.ts'
import { useClusterListStore } from '../clusters/clusterListStore.ts'
import { clusterFromView } from '../clusters/clusterState.ts'
import { useHealthStore } from '../clusters/healthStore.ts'
import { markClusterUpdated, setCluster, useClusterStore } from '../clusters/store.ts'
import { useMapViewStore } from './mapViewStore.ts'
import OverviewPage from './OverviewPage.tsx'

const runTool = vi.hoisted(() => vi.fn())
vi.mock('../actions/runs/runTool.ts', () => ({ runTool }))
// The test DOM has no canvas.
vi.mock('./globe/globeRenderer.ts', () => ({ createGlobeRenderer: () => null }))

const guests = [
  buildGuest(100, { name: 'idle', cpu: 0.01, memory: 3 * 2 ** 30 }),
  buildGuest(101, { name: 'busy', cpu: 0.9 }),
  buildGuest(102, { status: 'stopped' }),
  buildGuest(900, { status: 'stopped', template: true }),
]

function addCluster(key: string, change: Partial<ClusterView> = {}) {
  setCluster(clusterFromView(buildClusterView(key, guests, change), 1))
  markClusterUpdated(key)
}

function renderOverview(cluster: string, problems: readonly Problem[] = []) {
  const items = [
    { cluster: 'a', vmid: 102, name: 'guest-102', state: 'none', protection: 'none', lastTask: null },
    { cluster: 'a', vmid: 100, name: 'idle', state: 'ok', protection: 'ok', lastTask: null },
  ]
  mockFetch({
    [`GET /api/backups/coverage${cluster && `?cluster=${cluster}`}`]: {
      status: 200,
      body: { items, unavailable: [] },
    },
    [`GET /api/problems?${cluster && `cluster=${cluster}&`}state=open`]: problemsReply(problems),
  })
  renderWithProviders(<OverviewPage cluster={cluster} params={{}} />)
}

const panel = (name: string) => within(screen.getByRole('region', { name }))

beforeEach(() => {
  useClockStore.setState({ now: Date.now() })
  useConnectionStore.setState({ status: 'connected' })
  useSessionStore.setState({ status: 'signedIn', role: 'viewer' })
  useClusterStore.setState({ clusters: {} })
  useClusterListStore.setState({ list: null })
  useHealthStore.setState({ all: { a: healthDetails() }, failed: false })
  useMapViewStore.setState({ view: 'Guests' })
  addCluster('a')
})
afterEach(() => vi.unstubAllGlobals())

it('has six panels, health first, and does not count templates as guests', () => {
  renderOverview('a')
  expect(screen.getAllByRole('heading', { level: 2 }).map((heading) => heading.textContent)).toEqual([
    'Health',
    'Nodes',
    'Top consumers',
    'Backup coverage',
    'Storage',
    'Cluster map',
  ])
  expect(screen.getByTestId('health').textContent).toContain('Healthy')
  expect(panel('Nodes').getByText('2 of 3 guests running')).toBeTruthy()
  expect(within(screen.getByRole('list', { name: 'Key figures' })).getByText('2/3')).toBeTruthy()
  expect(within(screen.getByRole('list', { name: 'Key figures' })).getByText('plus 1 template')).toBeTruthy()
})

it('shows the free space of a storage without its reserved blocks', () => {
  const gib = 2 ** 30
  const storage = {
    id: 'nfs',
    name: 'nfs',
    node: null,
    shared: true,
    type: 'nfs',
    status: 'available',
    content: [],
    used: 25 * gib,
    total: 100 * gib,
    free: 70 * gib,
    missing: false,
  } as const
  addCluster('a', { storages: [storage] })
  renderOverview('a')
  expect(panel('Storage').getByText(/70(\.0)?\sGiB free/)).toBeTruthy()
})

it('says nothing about clusters for one node, and names the nodes of a cluster', () => {
  renderOverview('a')
  expect(panel('Cluster map').getByRole('heading', { name: 'pve1' })).toBeTruthy()
  act(() => addCluster('a', { nodes: [buildNode('pve1')] }))
  expect(document.body.textContent).not.toMatch(/cluster/i)
  expect(panel('Guests').queryByRole('heading', { name: 'pve1' })).toBeNull()
})

it('leads with a running job and its stages', async () => {
  const run = {
    auditId: 'j1',
    tool: 'run_job',
    tier: 'red',
    actor: 'ada',
    title: 'Run a job',
    progress: null,
  }
  const step = { ...run, auditId: 's1', tool: 'start_vm', title: 'Start idle (100)' }
  const steps = [
    { number: 1, summary: 'Take a snapshot', state: 'completed' },
    { number: 2, summary: 'Start idle (100)', state: 'running' },
  ]
  mockFetch({
    'GET /api/tools/runs': {
      status: 200,
      body: [run, step, { ...step, auditId: 's2', actor: 'bob', title: 'Start busy (101)' }],
    },
    'GET /api/jobs/j1': { status: 200, body: { report: { title: 'Move', status: 'running', steps } } },
  })
  renderWithProviders(<OverviewPage cluster="a" params={{}} />)
  const job = within(await screen.findByRole('region', { name: 'Running the job “Move”' }))
  expect(job.getByRole('listitem', { current: 'step' }).textContent).toContain('Start idle (100)')
  expect(screen.getByText('Starting busy (101)…')).toBeTruthy()
  expect(screen.queryByText('Starting idle (100)…')).toBeNull()
})

it('shows the guests by name, and remembers the choice of the globe', async () => {
  renderOverview('a')
  const link = panel('Cluster map').getByRole('link', { name: /^busy \(101\) ?, running$/ })
  expect(link.getAttribute('href')).toBe('/c/a/guest/101')

  fireEvent.click(panel('Cluster map').getByRole('radio', { name: 'Globe' }))
  expect(await screen.findByRole('img', { name: /2 of 3 guests running/ })).toBeTruthy()
  expect(localStorage.getItem('jarvis-map-view')).toContain('Globe')
})

it('keeps the map short with 1,000 guests, and shows the one with a problem', () => {
  const many = Array.from({ length: 1_000 }, (_, i) => buildGuest(100 + i, { node: `pve${i % 20}` }))
  setCluster(clusterFromView(buildClusterView('a', many), 2))
  useHealthStore.setState({
    all: { a: healthDetails({}, { problems: [healthProblem({ target: 'guest/1099' })] }) },
  })
  renderOverview('a')
  const map = panel('Cluster map')
  expect(map.getAllByRole('listitem')).toHaveLength(48)
  expect(map.getByRole('link', { name: /\(1099\) ?, problem$/ })).toBeTruthy()
  expect(map.getByRole('link', { name: 'All 50 guests on pve19' }).getAttribute('href')).toBe(
    '/c/a/guests?node=pve19',
  )
  expect(map.getByRole('link', { name: 'Guests of 12 more nodes' })).toBeTruthy()
})

it('ranks running guests by the selected metric', () => {
  renderOverview('a')
  const names = () =>
    panel('Top consumers')
      .getAllByRole('listitem')
      .map((item) => item.querySelector('a')?.textContent)
  expect(names()).toEqual(['busy (101)', 'idle (100)'])
  fireEvent.click(panel('Top consumers').getByRole('radio', { name: 'Memory' }))
  expect(names()).toEqual(['idle (100)', 'busy (101)'])
})

it('links to the guests without a backup', async () => {
  renderOverview('a')
  const link = await screen.findByRole('link', { name: '1 guest without a backup' })
  expect(link.getAttribute('href')).toBe('/c/a/guests?backup=none')
})

it('links a failed backup to its task log and offers the fix as a button', async () => {
  useSessionStore.setState({ role: 'operator' })
  useHealthStore.setState({ all: { a: healthDetails({ level: 'warning', problemCount: 1 }) } })
  const offers = [{ tool: 'backup_guest', arguments: '{"guest":100}', description: 'Back up idle (100)' }]
  const taskId = 'UPID:pve1:1'
  renderOverview('a', [buildProblem({ kind: 'backup-failed', taskId, fix: buildFix({ offers }) })])

  fireEvent.click(await panel('Health').findByRole('button', { name: /^Back up/ }))
  expect(runTool).toHaveBeenCalledWith(expect.objectContaining({ args: { guest: 100, cluster: 'a' } }))
  const href = screen.getByRole('link', { name: 'View task log' }).getAttribute('href')
  expect(decodeURIComponent(href ?? '')).toBe('/c/a/tasks?upid=UPID:pve1:1')
})

it('counts exactly the listed and the linked problems, and lists notices apart', async () => {
  useHealthStore.setState({
    all: { a: healthDetails({ level: 'critical', problemCount: 9, uncheckedCount: 2 }) },
  })
  renderOverview(
    'a',
    Array.from({ length: 9 }, (_, i) => buildProblem({ id: `p${i}` })),
  )
  expect(await panel('Health').findByText('9 problems')).toBeTruthy()
  expect(panel('Health').getAllByRole('listitem')).toHaveLength(4)
  expect(screen.getByRole('link', { name: 'View 5 more problems' }).getAttribute('href')).toBe(
    '/c/a/problems',
  )
  expect(screen.getByRole('link', { name: '2 items could not be checked' }).closest('li')).toBeNull()
})

it('shows nothing as healthy once the cluster is unreachable', async () => {
  renderOverview('a')
  await screen.findByText(/Backed up: 1/)
  act(() => addCluster('a', { header: { ...clusterHeader, unreachableSince: '2026-01-31T12:00:00Z' } }))

  expect(screen.getByTestId('health').dataset.level).toBe('critical')
  expect(screen.getByTestId('health').textContent).toContain('Unreachable')
  expect(screen.getByRole('link', { name: 'pve1, unknown' })).toBeTruthy()
  expect(panel('Cluster map').getByRole('link', { name: /^busy.*unknown$/ })).toBeTruthy()
  expect(panel('Cluster map').queryByRole('link', { name: /running$/ })).toBeNull()
  expect(screen.queryByText(/Backed up/)).toBeNull()
  expect(screen.getByRole('list', { name: 'Key figures' }).textContent).not.toMatch(/\d[%/]/)
})

it('says that backups are unknown, not missing, once the cluster is unreachable', async () => {
  renderOverview('a')
  expect((await screen.findByText(/with a current backup/)).textContent).toContain('1 of 2 guests')
  act(() => addCluster('a', { header: { ...clusterHeader, unreachableSince: '2026-01-31T12:00:00Z' } }))

  expect(screen.getByText('Backup status unknown for 1 of 2 guests')).toBeTruthy()
  expect(screen.queryByText(/with a current backup/)).toBeNull()
})

it('does not report all clusters as healthy while one has no data', () => {
  const list = ['a', 'b'].map((key) => ({ key, name: key, paused: false, origin: 'added' }) as const)
  useClusterListStore.setState({ list })
  renderOverview('')
  expect(screen.getByTestId('health').dataset.level).toBe('unknown')
  expect(screen.getByTestId('health').textContent).toContain('1 of 2 clusters healthy')
})
