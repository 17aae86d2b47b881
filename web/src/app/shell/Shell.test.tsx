import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import {
  buildClusterView,
  buildGuest,
  buildNode,
  clusterHeader,
} from '../../../tests/support/clusterFixtures.ts'
import { healthDetails } from '../../../tests/support/health.ts'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { useSessionStore } from '../../features/auth/store.ts'
import { useClusterListStore } from '../../features/clusters/clusterListStore.ts'
import { clusterFromView } from '../../features/clusters/clusterState.ts'
import { useHealthStore } from '../../features/clusters/healthStore.ts'
import { markClusterUpdated, setCluster, useClusterStore } from '../../features/clusters/store.ts'
import { useQueryParams } from '../../hooks/useQueryParams.ts'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { queryClient } from '../../lib/api/queryClient.ts'
import { navigate } from '../../lib/routing/navigation.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { App } from '../App.tsx'
import { finishBoot } from '../boot/bootChecks.ts'
import { resetStores } from '../resetStores.ts'
import { createAppRouter } from '../routing/router.tsx'
import { getAssistantContext } from './assistantContext.ts'

function PageProbe({ cluster }: PageProps) {
  const [query, setQuery] = useQueryParams()
  return (
    <button type="button" onClick={() => setQuery({ q: '100' })}>
      Page of {cluster || 'all'} {query.status}
    </button>
  )
}

vi.mock('../../features/overview/OverviewPage.tsx', () => ({
  default: (props: PageProps) => <PageProbe {...props} />,
}))
vi.mock('../../features/guests/GuestsPage.tsx', () => ({
  default: (props: PageProps) => <PageProbe {...props} />,
}))
vi.mock('../routing/usePreloadPages.ts', () => ({ usePreloadPages: () => {} }))

function connect(...keys: string[]) {
  useClusterListStore.setState({
    list: keys.map((key) => ({ key, name: key, paused: false, origin: 'demo' })),
  })
  for (const key of keys) {
    const nodes = [buildNode('pve1'), buildNode('pve2', { status: 'offline' })]
    setCluster(
      clusterFromView(
        buildClusterView(key, [buildGuest(100), buildGuest(900, { template: true })], { nodes }),
        1,
      ),
    )
    markClusterUpdated(key)
  }
}

async function open(path: string) {
  navigate(path)
  const router = createAppRouter()
  await router.load()
  render(<App router={router} />)
}

const findRailLink = async (name: RegExp) =>
  within(await screen.findByRole('navigation', { name: 'Main' })).findByRole('link', { name })

beforeEach(() => {
  resetStores()
  finishBoot()
  mockFetch({
    'GET /api/home': { status: 200, body: { link: { state: 'none' }, people: [] } },
    'GET /api/cameras': { status: 200, body: { setUp: true } },
  })
  useSessionStore.setState({ status: 'signedIn', user: 'ada', role: 'viewer' })
  useConnectionStore.setState({ status: 'connected' })
  connect('east', 'west')
})

afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('opens the overview of a cluster at /', async () => {
  await open('/')
  await screen.findByText('Page of east')
  expect(location.pathname).toBe('/c/east')
})

it('shows counts in the rail, and only the configured integrations', async () => {
  await open('/c/east/guests')
  expect((await findRailLink(/^Guests 1$/)).getAttribute('aria-current')).toBe('page')
  expect((await findRailLink(/^Overview/)).getAttribute('aria-current')).toBeNull()
  await findRailLink(/^Datacenter 1\s*offline$/)
  await findRailLink(/^Cameras/)
  expect(screen.queryByRole('link', { name: /^Home/ })).toBeNull()
})

it('lists the pages of a group only while one of them is open', async () => {
  await open('/c/east/guests')
  await findRailLink(/^Datacenter/)
  expect(screen.queryByRole('link', { name: /^Storage/ })).toBeNull()
  fireEvent.click(await findRailLink(/^Datacenter/))
  expect((await findRailLink(/^Nodes/)).getAttribute('aria-current')).toBe('page')
  expect((await findRailLink(/^Storage/)).getAttribute('href')).toBe('/c/east/storage')
})

it('stays in the section when the user selects all clusters, and shows the worst connection state', async () => {
  await open('/c/east/guests')
  fireEvent.click(await screen.findByRole('button', { name: 'Cluster: east' }))
  fireEvent.click(await screen.findByRole('link', { name: 'All clusters' }))
  await screen.findByText('Page of all')
  expect(location.pathname).toBe('/guests')
  expect((await findRailLink(/^Datacenter/)).getAttribute('href')).toBe('/nodes')
  const header = { ...clusterHeader, unreachableSince: '2026-01-31T12:00:00Z' }
  act(() => setCluster(clusterFromView(buildClusterView('west', [], { header }), 2)))
  await screen.findByText(/^west: Cluster unreachable since/)
  expect(screen.getByTestId('live').dataset.tone).toBe('bad')
})

async function openAfterShutdown(isPowerOffUnconfirmed: boolean) {
  const nodes = [
    { name: 'pve1', isPowerOffUnconfirmed },
    { name: 'pve2', isPowerOffUnconfirmed: false },
  ]
  const sequences = [{ id: 's1', node: null, state: 'off', requestedBy: null, nodes }]
  mockFetch({
    'GET /api/power?cluster=east': { status: 200, body: { plan: null, sequences, powerOffId: 's1' } },
  })
  await open('/c/east/guests')
  const header = { ...clusterHeader, unreachableSince: '2026-01-31T12:00:00Z' }
  act(() => setCluster(clusterFromView(buildClusterView('east', [], { header }), 2)))
}

it('says that an unreachable cluster was shut down, unless a node has run since', async () => {
  await openAfterShutdown(false)
  await screen.findByText('Cluster shut down by the power plan.')
  expect(screen.getByRole('link', { name: 'Open Power page' }).getAttribute('href')).toBe('/c/east/power')

  const sequences = [{ id: 's1', node: null, state: 'off', requestedBy: null, nodes: [] }]
  mockFetch({
    'GET /api/power?cluster=east': { status: 200, body: { plan: null, sequences, powerOffId: null } },
  })
  await act(() => queryClient.invalidateQueries({ queryKey: ['power'] }))
  await screen.findByText(/^Cluster unreachable since/)
})

it('names the node that did not confirm its power-off', async () => {
  await openAfterShutdown(true)
  await screen.findByText('Shutdown requested by the power plan.')
  expect(screen.getByText(/pve1 did not confirm the power-off and may be on/).textContent).not.toContain(
    'pve2',
  )
})

it('takes the shutdown from the health state if the Power page cannot be read', async () => {
  await open('/c/east/guests')
  const header = { ...clusterHeader, unreachableSince: '2026-01-31T12:00:00Z' }
  act(() => {
    setCluster(clusterFromView(buildClusterView('east', [], { header }), 2))
    useHealthStore.setState({
      all: { east: healthDetails({ cluster: 'east', isShutDown: true }) },
      failed: false,
    })
  })
  await screen.findByText('Cluster shut down.')
  expect(screen.queryByText(/^Cluster unreachable since/)).toBeNull()
})

it('keeps query parameters as plain strings', async () => {
  await open('/c/east/guests?status=true')
  fireEvent.click(await screen.findByText('Page of east true'))
  await vi.waitFor(() => expect(location.pathname + location.search).toBe('/c/east/guests?status=true&q=100'))
})

it.each([
  ['/audit', 'This page requires the admin role'],
  ['/c/north/guests', 'Cluster not found'],
  ['/c/east/nowhere', 'Page not found'],
  ['/nowhere', 'Page not found'],
  ['/c/%E0%A4%A', /not found$/],
])('explains why %s is unavailable', async (path, message) => {
  await open(path)
  expect(await screen.findByText(message)).toBeTruthy()
})

it('shows the sign-in page without a session and keeps the URL', async () => {
  useSessionStore.setState({ status: 'signedOut', user: null, role: null })
  await open('/c/east/guests')
  await screen.findByRole('heading', { name: 'Sign in' })
  expect(location.pathname).toBe('/c/east/guests')
})

it('shows a hint when no cluster is connected', async () => {
  resetStores()
  connect()
  await open('/guests')
  expect(await screen.findByRole('heading', { name: 'No clusters' })).toBeTruthy()
})

it.each([
  ['/c/east/guest/100/backups', { title: 'guest-100 (100)', vmid: 100 }],
  ['/c/east/node/pve1/files', { title: 'pve1', node: 'pve1' }],
  ['/c/east/backups', { title: 'Backups' }],
])('describes %s to the assistant', (path, expected) => {
  const context = getAssistantContext(path, 'east', useClusterStore.getState().clusters.east)
  expect(context).toEqual({ cluster: 'east', path, ...expected })
})
