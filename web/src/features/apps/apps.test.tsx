import { fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import type { ClusterEntry } from '../../contract/hubs.gen.ts'
import type { AppItem } from '../../contract/rest.gen.ts'
import { useSessionStore } from '../auth/store.ts'
import { useClusterListStore } from '../clusters/clusterListStore.ts'
import AppsPage from './AppsPage.tsx'
import { AppHealth, AppUpdate } from './appCells.tsx'
import { createProjectGrouping, filterApps } from './appDisplay.ts'

const buildApp = (name: string, changes: Partial<AppItem> = {}): AppItem => ({
  id: name,
  cluster: 'lab',
  vmid: 100,
  guestName: 'web',
  name,
  title: name,
  icon: null,
  kind: 'docker',
  state: 'running',
  health: 'none',
  detail: null,
  startError: null,
  version: null,
  image: null,
  project: null,
  ports: [],
  url: null,
  update: 'unknown',
  updateNote: null,
  newerVersion: null,
  checkedAt: null,
  ...changes,
})

afterEach(() => vi.unstubAllGlobals())

it('lists unknown apps among the problems, and only available updates', () => {
  const apps = [
    buildApp('fine', { update: 'upToDate', ports: [8080] }),
    buildApp('sick', { health: 'unhealthy', update: 'available' }),
    buildApp('old', { update: 'newerVersion', newerVersion: '2.1' }),
    buildApp('pinned', { update: 'pinned' }),
    buildApp('unread', { state: 'unknown', health: 'unknown' }),
    buildApp('off', { state: 'stopped' }),
  ]
  const names = (found: readonly AppItem[]) => found.map(({ name }) => name)
  expect(names(filterApps(apps, 'problems', ''))).toEqual(['sick', 'unread'])
  expect(names(filterApps(apps, 'updates', ''))).toEqual(['sick', 'old'])
  expect(names(filterApps(apps, 'all', 'WEB 8080'))).toEqual(['fine'])
})

it('groups a Compose project only within its guest', () => {
  const apps = [
    buildApp('a', { project: 'shop' }),
    buildApp('b', { project: 'shop' }),
    buildApp('c', { project: 'shop', vmid: 101 }),
  ]
  const groupBy = createProjectGrouping(apps, 'lab', null)
  const title = 'Compose project shop in web (100)'
  expect(apps.map((app) => groupBy?.(app))).toEqual([title, title, 'Other apps'])
  expect(createProjectGrouping(apps.slice(1), 'lab', null)).toBeUndefined()
})

it.each([
  [{}, 'No check'],
  [{ state: 'failed' }, '—'],
  [{ kind: 'systemd' }, '—'],
  [{ state: 'unknown', health: 'unknown' }, 'Unknown'],
] as const)('shows the health of %o as %s', (changes, text) => {
  expect(render(<AppHealth app={buildApp('shop', changes)} />).container.textContent).toBe(text)
})

it.each([
  [{ update: 'upToDate' }, 'Up to date'],
  [{ update: 'pinned' }, 'Pinned'],
  [{ update: 'newerVersion', newerVersion: '2027.1.2' }, '2027.1.2 available'],
] as const)('shows the update status of %o as %s', (changes, text) => {
  expect(render(<AppUpdate app={buildApp('shop', changes)} />).container.textContent).toBe(text)
})

it('turns discovery on for this cluster only, and keeps its selection of guests', async () => {
  useSessionStore.setState({ role: 'admin' })
  const saved = {
    enabled: false,
    selector: { tag: 'docker' },
    intervalMinutes: 5,
    guests: 2,
    checkImages: true,
  }
  const clusters = ['lab', 'office'].map((cluster) => ({ ...saved, cluster }))
  const settings = { status: 200, body: { statement: '', command: 'true', clusters } }
  const list = (enabled: boolean) => ({ status: 200, body: { items: [], unread: [], pending: 2, enabled } })
  const requests = mockFetch({
    'GET /api/apps?cluster=lab': [list(false), list(true)],
    'GET /api/apps/clusters': { status: 200, body: [] },
    'GET /api/apps/settings': settings,
    'PUT /api/apps/settings': settings,
  })
  renderWithProviders(<AppsPage cluster="lab" params={{}} />, { path: '/c/lab/apps' })
  fireEvent.click(await screen.findByRole('button', { name: 'Turn on' }))
  await screen.findByText(/read-only script as root in 2 guests/)
  fireEvent.click(screen.getByLabelText('Check for image updates'))
  fireEvent.click(screen.getByRole('button', { name: 'Turn on discovery' }))

  await screen.findByText('No apps read yet')
  expect(requests.filter(({ method }) => method === 'PUT').map(({ body }) => body)).toEqual([
    { cluster: 'lab', enabled: true, selector: { tag: 'docker' }, intervalMinutes: 5, checkImages: false },
  ])
  useSessionStore.setState({ role: null })
})

it('renders few of 1,000 apps, finds one, and states a lengthened interval', async () => {
  useClusterListStore.setState({ list: [{ key: 'lab' } as ClusterEntry] })
  const items = Array.from({ length: 1_000 }, (_, i) => buildApp(`app-${i}`))
  mockFetch({
    'GET /api/apps?cluster=lab': { status: 200, body: { items, unread: [], pending: 0, enabled: true } },
    'GET /api/apps/clusters': {
      status: 200,
      body: [{ cluster: 'lab', intervalMinutes: 3, vmIntervalMinutes: 34 }],
    },
  })
  renderWithProviders(<AppsPage cluster="lab" params={{}} />, { path: '/c/lab/apps' })
  await screen.findByText(/about every 34 minutes instead of every 3/)
  expect((await screen.findAllByRole('rowheader')).length).toBeLessThan(100)
  fireEvent.change(screen.getByRole('searchbox'), { target: { value: 'app-999' } })
  expect(screen.getByRole('rowheader').textContent).toContain('app-999')
})
