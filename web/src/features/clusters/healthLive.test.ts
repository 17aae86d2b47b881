import { afterEach, expect, it, vi } from 'vitest'
import { healthDetails } from '../../../tests/support/health.ts'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import type { EventView } from '../../contract/hubs.gen.ts'
import { useEventStore } from '../events/store.ts'
import { loadHealth, subscribeToHealth } from './healthLive.ts'
import { selectHealth, useHealthStore } from './healthStore.ts'

const healthy = { status: 200, body: { items: [healthDetails()] } }
const current = () => selectHealth(useHealthStore.getState(), 'a')

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  useHealthStore.setState({ all: {}, failed: false })
})

it('does not keep a healthy state after a failed request', async () => {
  mockFetch({ 'GET /api/monitor/health': [healthy, problemResponse(500, 'INTERNAL', 'Failed')] })
  await loadHealth()
  expect(current()).toEqual(healthDetails())
  await loadHealth()
  expect(current()).toBe('failed')
})

it('reloads once for a burst of alerts, and stops with the session', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const requests = mockFetch({ 'GET /api/monitor/health': healthy })
  const session = new AbortController()
  const subscription = subscribeToHealth(session.signal)
  await vi.waitFor(() => expect(current()).not.toBeNull())
  for (const id of [1, 2, 3]) {
    useEventStore.setState({ latestEvents: [{ id, type: 'alert.raised' } as EventView] })
  }
  await vi.advanceTimersByTimeAsync(5_000)
  expect(requests).toHaveLength(2)
  session.abort()
  await subscription
})
