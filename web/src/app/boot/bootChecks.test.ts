import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildClusterView } from '../../../tests/support/clusterFixtures.ts'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { clusterFromView } from '../../features/clusters/clusterState.ts'
import { setCluster, useClusterStore } from '../../features/clusters/store.ts'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { runBootChecks, shouldRunBootChecks } from './bootChecks.ts'
import { useBootStore } from './bootStore.ts'

const check = (name: string, status: string) => ({ name, status, description: null, milliseconds: 1.5 })
const report = (...checks: object[]) => ({
  'GET /api/health': { status: 200, body: { status: 'healthy', checkedAt: '2026-01-31T12:00:00Z', checks } },
})
const stateOf = (name: string) => useBootStore.getState().checks.find((result) => result.name === name)?.state

let controller: AbortController

beforeEach(() => {
  vi.useFakeTimers()
  sessionStorage.clear()
  useClusterStore.setState({ clusters: {} })
  useConnectionStore.setState({ status: 'connecting', error: null, failure: null })
  controller = new AbortController()
})
afterEach(() => {
  controller.abort()
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it('finishes as soon as all checks pass, once per tab', async () => {
  mockFetch(report(check('accounts', 'healthy')))
  const booting = runBootChecks(controller.signal)
  await vi.waitFor(() => expect(stateOf('Accounts')).toBe('good'))
  expect(stateOf('Live connection')).toBe('running')
  useConnectionStore.setState({ status: 'connected' })
  setCluster(clusterFromView(buildClusterView('lab', []), 1))
  await vi.advanceTimersByTimeAsync(0)
  await booting
  expect(stateOf('Lab')).toBe('good')
  expect(useBootStore.getState().finished).toBe(true)
  expect(shouldRunBootChecks()).toBe(false)
})

it('stays open while a health check fails', async () => {
  useConnectionStore.setState({ status: 'connected' })
  mockFetch(report(check('accounts', 'healthy'), check('events', 'unhealthy')))
  const booting = runBootChecks(controller.signal)
  await vi.advanceTimersByTimeAsync(60_000)
  expect(stateOf('Events')).toBe('bad')
  expect(useBootStore.getState().finished).toBe(false)

  mockFetch(report(check('accounts', 'healthy'), check('events', 'healthy')))
  await vi.advanceTimersByTimeAsync(5_000)
  await booting
  expect(stateOf('Events')).toBe('good')
  expect(useBootStore.getState().finished).toBe(true)
})

it('reports a slow connection, and finishes when it is established', async () => {
  mockFetch(report())
  const booting = runBootChecks(controller.signal)
  await vi.advanceTimersByTimeAsync(10_000)
  expect(stateOf('Live connection')).toBe('bad')
  expect(useBootStore.getState().finished).toBe(false)

  useConnectionStore.setState({ status: 'connected' })
  await booting
  expect(stateOf('Live connection')).toBe('good')
  expect(useBootStore.getState().finished).toBe(true)
})

it('shows why the connection fails once the cause is known', async () => {
  mockFetch(report())
  void runBootChecks(controller.signal)
  const message = () => useBootStore.getState().checks.find(({ id }) => id === 'link')?.message
  await vi.advanceTimersByTimeAsync(10_000)
  expect(message()).toBe('Not connected yet; retrying…')

  useConnectionStore.setState({ status: 'reconnecting', failure: 'The origin is not allowed.' })
  expect(message()).toBe('The origin is not allowed.')
})

it('stays open while a cluster is unreachable', async () => {
  mockFetch(report())
  useConnectionStore.setState({ status: 'connected' })
  const cluster = clusterFromView(buildClusterView('lab', []), 1)
  setCluster({ ...cluster, header: { ...cluster.header, unreachableSince: '2026-01-31T12:00:00Z' } })
  const booting = runBootChecks(controller.signal)
  await vi.advanceTimersByTimeAsync(10_000)
  expect(stateOf('Lab')).toBe('bad')
  expect(useBootStore.getState().finished).toBe(false)

  setCluster(cluster)
  await booting
  expect(useBootStore.getState().finished).toBe(true)
})

it('stops checking when it is canceled', async () => {
  const requests = mockFetch(report(check('events', 'unhealthy')))
  const booting = runBootChecks(controller.signal)
  await vi.advanceTimersByTimeAsync(1_000)
  controller.abort()
  await booting
  await vi.advanceTimersByTimeAsync(60_000)
  expect(requests).toHaveLength(1)
  expect(stateOf('Live connection')).toBe('running')
  expect(useBootStore.getState().finished).toBe(false)
})
