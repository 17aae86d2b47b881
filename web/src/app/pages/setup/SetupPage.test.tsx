import { act, cleanup, fireEvent, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import { useSessionStore } from '../../../features/auth/store.ts'
import { ApiError } from '../../../lib/api/http.ts'
import { navigate, usePathname } from '../../../lib/routing/navigation.ts'
import { redirectToSetupIfOffered } from './redirects.ts'
import Setup from './SetupPage.tsx'

const step = (id: string, done: boolean, required = true) => ({ id, title: id, done, required })
const state = (needsAdmin: boolean, cluster: boolean) => ({
  needsAdmin,
  offered: !needsAdmin,
  steps: needsAdmin
    ? []
    : [
        step('admin', true),
        step('cluster', cluster),
        step('assistant', false, false),
        step('keyword', false, false),
      ],
})
const monitored = (cluster: string, isDemo: boolean) => ({
  cluster,
  demo: isDemo,
  level: isDemo ? 3 : 2,
  chosen: false,
  rules: { runbooks: {}, tags: {}, disabled: [] },
  mayAct: true,
  alerts: 0,
  incidents: 0,
  lastEvaluatedAt: null,
})
const demo = { key: 'demo', name: 'Home lab', origin: 'demo', paused: false, nodes: 3, guests: 25 }

const session = vi.hoisted(() => ({ signUp: vi.fn() }))
vi.mock('../../../features/auth/session.ts', () => ({ signUp: session.signUp }))

function Routed() {
  const path = usePathname((location) => location.path)
  const stepId = path.split('/')[2]
  return <Setup cluster="" params={stepId === undefined ? {} : { step: stepId }} />
}
const openPath = (path: string) => act(() => navigate(path))
const asAdmin = () => useSessionStore.setState({ status: 'signedIn', user: 'ada', role: 'admin' })

beforeEach(() => {
  sessionStorage.clear()
  session.signUp.mockReset()
  useSessionStore.setState({ status: 'signedOut', user: null, role: null })
  navigate('/setup')
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('keeps the input and shows the error when the account is rejected', async () => {
  mockFetch({ 'GET /api/setup': { status: 200, body: state(true, false) } })
  session.signUp.mockRejectedValueOnce(
    new ApiError(403, { code: 'SETUP_TOKEN', detail: 'That link was used.' }),
  )
  renderWithProviders(<Routed />)
  const token = await screen.findByLabelText('One-time token')
  fireEvent.change(token, { target: { value: 'http://localhost:5080/setup#abc' } })
  fireEvent.change(screen.getByLabelText('User name'), { target: { value: 'ada' } })
  fireEvent.change(screen.getByLabelText('Password'), { target: { value: 'correct horse battery' } })
  fireEvent.click(screen.getByRole('button', { name: 'Create account' }))
  expect(await screen.findByText(/That link was used/)).toBeTruthy()
  expect(session.signUp).toHaveBeenCalledWith('abc', 'ada', 'correct horse battery')
  expect(screen.getByLabelText<HTMLInputElement>('Password').value).toBe('correct horse battery')
})

it('resumes at the first unfinished step', async () => {
  asAdmin()
  mockFetch({
    'GET /api/setup': { status: 200, body: state(false, false) },
    'GET /api/clusters': { status: 200, body: [] },
  })
  renderWithProviders(<Routed />)
  expect(await screen.findByText('Choose a cluster to monitor.')).toBeTruthy()
  expect(screen.getByRole('listitem', { current: 'step' }).textContent).toBe('Cluster')
  openPath('/setup/admin')
  expect(await screen.findByText('ada')).toBeTruthy()
})

it('can keep the demo and skip every optional step', async () => {
  asAdmin()
  const requests = mockFetch({
    'GET /api/setup': { status: 200, body: state(false, true) },
    'GET /api/clusters': { status: 200, body: [demo] },
    'GET /api/models': {
      status: 200,
      body: {
        models: [],
        caps: { dailyUsd: 2, monthlyUsd: 30, dailyFixed: false, monthlyFixed: false },
        providers: [],
      },
    },
    'GET /api/notifications': { status: 200, body: { channels: [], kinds: [] } },
    'GET /api/keyword': { status: 200, body: { set: false, lockedUntil: null } },
    'GET /api/monitor/status': { status: 200, body: { stopped: false, clusters: [monitored('demo', true)] } },
    'POST /api/setup/finish': [problemResponse(500, 'BROKEN', 'The disk is full.'), { status: 204 }],
  })
  renderWithProviders(<Routed />)
  expect(await screen.findByText('Keep the demo')).toBeTruthy()
  expect(screen.getByText('Connect a Proxmox VE cluster')).toBeTruthy()
  fireEvent.click(screen.getByRole('button', { name: 'Skip setup' }))
  expect((await screen.findByRole('alert')).textContent).toContain('The disk is full')
  fireEvent.click(screen.getByText('Keep the demo'))
  fireEvent.click(await screen.findByRole('button', { name: 'Skip notifications' }))
  fireEvent.click(await screen.findByText('Continue without a model'))
  expect(await screen.findByText(/equired for updates, node reboots/)).toBeTruthy()
  fireEvent.click(screen.getByRole('button', { name: 'Skip passphrase' }))
  fireEvent.click(await screen.findByRole('button', { name: 'Skip recovery key' }))
  fireEvent.click(await screen.findByRole('button', { name: 'Next' }))
  await screen.findByText(/This step is optional/)
  fireEvent.click(screen.getByRole('button', { name: /^(Skip SSH|Finish setup)$/ }))
  fireEvent.click(await screen.findByRole('button', { name: 'Open dashboard' }))
  await vi.waitFor(() => expect(usePathname.getState().path).toBe('/'))
  expect(requests.filter(({ method }) => method === 'POST')).toHaveLength(2)
})

it('sets the autonomy level for every cluster except the demo', async () => {
  asAdmin()
  const clusters = [monitored('demo', true), monitored('lab1', false), monitored('lab2', false)]
  const requests = mockFetch({
    'GET /api/setup': { status: 200, body: state(false, true) },
    'GET /api/monitor/status': { status: 200, body: { stopped: false, clusters } },
    'PUT /api/monitor/autonomy': { status: 200, body: { level: 3, runbooks: {}, tags: {}, disabled: [] } },
  })
  openPath('/setup/autonomy')
  renderWithProviders(<Routed />)
  fireEvent.click(await screen.findByRole('button', { name: /^Fix and notify/ }))
  await vi.waitFor(() => expect(usePathname.getState().path).toBe('/setup/ssh'))
  expect(requests.filter(({ method }) => method === 'PUT').map(({ body }) => body)).toEqual([
    { level: 3, cluster: 'lab1' },
    { level: 3, cluster: 'lab2' },
  ])
})

it('is closed to users who are not administrators', async () => {
  useSessionStore.setState({ status: 'signedIn', user: 'bob', role: 'viewer' })
  mockFetch({ 'GET /api/setup': { status: 200, body: { needsAdmin: false, offered: false, steps: [] } } })
  renderWithProviders(<Routed />)
  expect(await screen.findByText('Already set up')).toBeTruthy()
})

it.each([
  { clusters: [demo], expectedPath: '/' },
  { clusters: [], expectedPath: '/setup/cluster' },
])('opens $expectedPath after the account is created', async ({ clusters, expectedPath }) => {
  mockFetch({
    'GET /api/setup': { status: 200, body: state(true, false) },
    'GET /api/clusters': { status: 200, body: clusters },
  })
  renderWithProviders(<Routed />)
  fireEvent.change(await screen.findByLabelText('One-time token'), { target: { value: 'abc' } })
  fireEvent.change(screen.getByLabelText('Password'), { target: { value: 'correct horse battery' } })
  fireEvent.click(screen.getByRole('button', { name: 'Create account' }))
  await vi.waitFor(() => expect(location.pathname).toBe(expectedPath))
})

it.each([
  { name: 'only the demo', clusters: [demo], expectedPath: '/' },
  { name: 'a paused demo', clusters: [{ ...demo, paused: true }], expectedPath: '/setup' },
  { name: 'no cluster', clusters: [], expectedPath: '/setup' },
  {
    name: 'a real cluster',
    clusters: [demo, { ...demo, key: 'lab', origin: 'added' }],
    expectedPath: '/setup',
  },
])('with $name, the root path leads to $expectedPath', async ({ clusters, expectedPath }) => {
  mockFetch({
    'GET /api/setup': { status: 200, body: state(false, true) },
    'GET /api/clusters': { status: 200, body: clusters },
  })
  navigate('/')
  await redirectToSetupIfOffered()
  expect(location.pathname).toBe(expectedPath)
})

it('adds a notification channel and sends a test message', async () => {
  asAdmin()
  const kinds = [{ kind: 'email', title: 'Email', fields: [] }]
  const withChannel = { status: 200, body: { kinds, channels: [{ id: 1, kind: 'email', name: 'Email' }] } }
  const requests = mockFetch({
    'GET /api/setup': { status: 200, body: state(false, true) },
    'GET /api/notifications': [{ status: 200, body: { kinds, channels: [] } }, withChannel],
    'POST /api/notifications/channels': withChannel,
    'POST /api/notifications/channels/1/test': { status: 200, body: { response: 'OK', milliseconds: 3 } },
  })
  openPath('/setup/notifications')
  renderWithProviders(<Routed />)
  fireEvent.click(await screen.findByRole('button', { name: /^Add channel/ }))
  fireEvent.click(screen.getByRole('button', { name: /^Add/ }))
  fireEvent.click(await screen.findByRole('button', { name: 'Send test to Email' }))
  expect(await screen.findByText('Test message sent')).toBeTruthy()
  expect(requests.find(({ method }) => method === 'POST')?.body).toMatchObject({
    kind: 'email',
    name: 'Email',
  })
  expect(screen.getByRole('button', { name: 'Next' })).toBeTruthy()
})
