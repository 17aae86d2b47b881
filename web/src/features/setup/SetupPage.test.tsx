import { act, cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { forgetAnswers } from '../../hooks/answers.ts'
import { useLocation } from '../../lib/navigation.ts'
import { useSessionStore } from '../auth/store.ts'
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
const watched = (cluster: string, isDemo: boolean) => ({
  cluster,
  demo: isDemo,
  level: isDemo ? 3 : 2,
  chosen: false,
  rules: { runbooks: {}, tags: {}, disabled: [] },
  mayAct: true,
  alerts: 0,
  incidents: 0,
  lookedAt: null,
})
const demo = { key: 'demo', name: 'Home lab', origin: 'demo', paused: false, nodes: 3, guests: 25 }

const hub = vi.hoisted(() => ({ signUp: vi.fn() }))
vi.mock('../auth/session.ts', () => ({ signUp: hub.signUp }))

function Routed() {
  const path = useLocation((location) => location.path)
  const wanted = path.split('/')[2]
  return <Setup cluster="" params={wanted === undefined ? {} : { step: wanted }} />
}
const at = (path: string) => act(() => useLocation.setState({ path }))
const asAdmin = () => useSessionStore.setState({ status: 'signedIn', user: 'ada', role: 'admin' })

beforeEach(() => {
  sessionStorage.clear()
  hub.signUp.mockReset()
  useSessionStore.setState({ status: 'signedOut', user: null, role: null })
  useLocation.setState({ path: '/setup' })
  forgetAnswers()
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('a refused account keeps what was typed and says why', async () => {
  mockFetch({ 'GET /api/setup': { status: 200, body: state(true, false) } })
  const { Problem: ApiError } = await import('../../lib/http.ts')
  hub.signUp.mockRejectedValueOnce(new Problem(403, { code: 'SETUP_TOKEN', detail: 'That link was used.' }))
  render(<Routed />)
  const token = await screen.findByLabelText('One-time token')
  fireEvent.change(token, { target: { value: 'http://localhost:5080/setup#abc' } })
  fireEvent.change(screen.getByLabelText('User name'), { target: { value: 'ada' } })
  fireEvent.change(screen.getByLabelText('Password'), { target: { value: 'correct horse battery' } })
  fireEvent.click(screen.getByRole('button', { name: 'Make the account' }))
  expect(await screen.findByText(/That link was used/)).toBeTruthy()
  expect(hub.signUp).toHaveBeenCalledWith('abc', 'ada', 'correct horse battery')
  expect(screen.getByLabelText<HTMLInputElement>('Password').value).toBe('correct horse battery')
})

it('a reload goes on at the first step that is not done', async () => {
  asAdmin()
  mockFetch({
    'GET /api/setup': { status: 200, body: state(false, false) },
    'GET /api/clusters': { status: 200, body: [] },
  })
  render(<Routed />)
  expect(await screen.findByText('What shall Jarvis watch?')).toBeTruthy()
  expect(screen.getByRole('listitem', { current: 'step' }).textContent).toBe('A cluster')
  at('/setup/admin')
  expect(await screen.findByText('ada')).toBeTruthy()
})

it('with the demo running it can be kept, a cluster connected, or all of it skipped', async () => {
  asAdmin()
  const asked = mockFetch({
    'GET /api/setup': { status: 200, body: state(false, true) },
    'GET /api/clusters': { status: 200, body: [demo] },
    'GET /api/models': {
      status: 200,
      body: {
        models: [],
        caps: { dailyUsd: 2, monthlyUsd: 30, dailyFixed: false, monthlyFixed: false },
        known: [],
      },
    },
    'GET /api/keyword': { status: 200, body: { set: false, lockedUntil: null } },
    'GET /api/monitor/status': { status: 200, body: { stopped: false, clusters: [watched('demo', true)] } },
    'POST /api/setup/finish': [problemResponse(500, 'BROKEN', 'The disk is full.'), { status: 204 }],
  })
  render(<Routed />)
  expect(await screen.findByText('Keep the simulated home lab')).toBeTruthy()
  expect(screen.getByText('Connect a real cluster')).toBeTruthy()
  fireEvent.click(screen.getByRole('button', { name: 'Skip the set-up' }))
  expect((await screen.findByRole('alert')).textContent).toContain('The disk is full')
  fireEvent.click(screen.getByText('Keep the simulated home lab'))
  fireEvent.click(await screen.findByText('Go on without'))
  expect(await screen.findByText(/Until there is one such calls are refused/)).toBeTruthy()
  fireEvent.click(screen.getByRole('button', { name: 'Later' }))
  fireEvent.click(await screen.findByRole('button', { name: 'Go on' }))
  fireEvent.click(await screen.findByRole('button', { name: 'To the screen' }))
  await vi.waitFor(() => expect(useLocation.getState().path).toBe('/'))
  expect(asked.filter(({ method }) => method === 'POST')).toHaveLength(2)
})

it('how much is done by itself is chosen for every real cluster, and for no other', async () => {
  asAdmin()
  const clusters = [watched('demo', true), watched('lab1', false), watched('lab2', false)]
  const asked = mockFetch({
    'GET /api/setup': { status: 200, body: state(false, true) },
    'GET /api/monitor/status': { status: 200, body: { stopped: false, clusters } },
    'PUT /api/monitor/autonomy': { status: 200, body: { level: 3, runbooks: {}, tags: {}, disabled: [] } },
  })
  at('/setup/autonomy')
  render(<Routed />)
  fireEvent.click(await screen.findByRole('button', { name: /^Mend it, then tell me/ }))
  await vi.waitFor(() => expect(useLocation.getState().path).toBe('/setup/done'))
  expect(asked.filter(({ method }) => method === 'PUT').map(({ body }) => body)).toEqual([
    { level: 3, cluster: 'lab1' },
    { level: 3, cluster: 'lab2' },
  ])
})

it('whoever is no administrator finds nothing to do here', async () => {
  useSessionStore.setState({ status: 'signedIn', user: 'bob', role: 'viewer' })
  mockFetch({ 'GET /api/setup': { status: 200, body: { needsAdmin: false, offered: false, steps: [] } } })
  render(<Routed />)
  expect(await screen.findByText('Already set up')).toBeTruthy()
})
