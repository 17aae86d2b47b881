import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildClusterView } from '../../../tests/support/clusterFixtures.ts'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { useConnectionStore } from '../../lib/connectionStore.ts'
import { clusterFromView } from '../clusters/clusterState.ts'
import { setCluster, useClusterStore } from '../clusters/store.ts'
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
  useConnectionStore.setState({ status: 'connecting', error: null })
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

it('stays open after a failed check', async () => {
  useConnectionStore.setState({ status: 'connected' })
  mockFetch(report(check('accounts', 'healthy'), check('events', 'unhealthy')))
  const booting = runBootChecks(controller.signal)
  await vi.advanceTimersByTimeAsync(10_000)
  await booting
  expect(stateOf('Events')).toBe('bad')
  expect(useBootStore.getState().finished).toBe(false)
})

it('reports a connection that times out', async () => {
  mockFetch(report())
  const booting = runBootChecks(controller.signal)
  await vi.advanceTimersByTimeAsync(10_000)
  await booting
  expect(stateOf('Live connection')).toBe('bad')
  expect(useBootStore.getState().finished).toBe(false)
})
