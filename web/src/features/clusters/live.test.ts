import { beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import {
  buildClusterView,
  buildDelta,
  buildGuest,
  buildGuestNumbers,
  clusterHeader,
} from '../../../tests/support/clusterFixtures.ts'
import { onClusterRemoved } from '../../lib/clusterRemoval.ts'
import { useClusterListStore } from './clusterListStore.ts'
import { subscribeToClusters } from './live.ts'
import { useClusterStore } from './store.ts'
import { useTrendStore } from './trendStore.ts'

const hub = vi.hoisted(() => ({
  handlers: new Map<string, (...args: never[]) => void>(),
  invoke: vi.fn(() => Promise.resolve()),
}))

vi.mock('../../lib/api/realtime.ts', () => ({
  createHubClient: () => ({
    on: (method: string, handler: (...args: never[]) => void) => hub.handlers.set(method, handler),
    invoke: hub.invoke,
    maintainConnection: () => new Promise(() => {}),
  }),
}))

const receive = (method: string, ...args: unknown[]) => hub.handlers.get(method)?.(...(args as never[]))
const cluster = (key: string) => useClusterStore.getState().clusters[key]

beforeEach(() => {
  hub.invoke.mockClear()
  useClusterStore.setState({ clusters: {} })
  useTrendStore.setState({ all: {} })
  void subscribeToClusters(new AbortController().signal, () => Promise.resolve(true))
  receive('Snapshot', buildClusterView('a', [buildGuest(100)]), 7)
})

it('applies the next delta', () => {
  receive('Delta', 'a', 8, buildDelta({ guestNumbers: buildGuestNumbers([100], 500) }))
  expect(cluster('a')?.guests.get(100)?.cpu).toBe(0.5)
  expect(hub.invoke).not.toHaveBeenCalled()
})

it('shows a large cluster with its snapshot and drops guest batches of an older sequence', () => {
  receive('Guests', 'a', 19, [buildGuest(900)])
  receive('Guests', 'a', 20, [buildGuest(101), buildGuest(102)])
  receive('Guests', 'a', 20, [buildGuest(103)])
  expect([...(cluster('a')?.guests.keys() ?? [])]).toEqual([100])
  receive('Snapshot', buildClusterView('a', [buildGuest(104)]), 20)
  expect([...(cluster('a')?.guests.keys() ?? [])]).toEqual([101, 102, 103, 104])
  receive('Snapshot', buildClusterView('a', [buildGuest(104)]), 20)
  expect([...(cluster('a')?.guests.keys() ?? [])]).toEqual([104])
})

it('requests one resync after a lost delta and applies no delta until the snapshot', () => {
  receive('Delta', 'a', 9, buildDelta({ guestNumbers: buildGuestNumbers([100], 500) }))
  receive('Delta', 'a', 10, buildDelta({ guestNumbers: buildGuestNumbers([100], 600) }))
  expect(hub.invoke).toHaveBeenCalledExactlyOnceWith('Resync')
  expect(cluster('a')?.guests.get(100)?.cpu).toBe(0.1)
  receive('Snapshot', buildClusterView('a', [buildGuest(100, { cpu: 0.6 })]), 10)
  receive('Delta', 'a', 11, buildDelta({ guestNumbers: buildGuestNumbers([100], 700) }))
  expect(cluster('a')?.guests.get(100)?.cpu).toBe(0.7)
})

it('ignores an outdated delta', () => {
  receive('Delta', 'a', 7, buildDelta({ removedGuests: [100] }))
  expect(cluster('a')?.guests.size).toBe(1)
  expect(hub.invoke).not.toHaveBeenCalled()
})

it('requests a resync when two heartbeats are ahead', () => {
  receive('Heartbeat', 'a', 8, '2026-01-31T12:00:00Z', null)
  expect(hub.invoke).not.toHaveBeenCalled()
  receive('Heartbeat', 'a', 8, '2026-01-31T12:00:10Z', null)
  expect(hub.invoke).toHaveBeenCalledExactlyOnceWith('Resync')
})

it('takes the unreachable state from heartbeats', () => {
  receive('Heartbeat', 'a', 7, '2026-01-31T12:00:00Z', '2026-01-31T11:59:00Z')
  expect(cluster('a')?.header.unreachableSince).toBe('2026-01-31T11:59:00Z')
  receive('Heartbeat', 'a', 7, '2026-01-31T12:00:10Z', null)
  expect(cluster('a')?.header.unreachableSince).toBeNull()
})

it('separates clusters with the same names and IDs', () => {
  receive('Snapshot', buildClusterView('b', [buildGuest(100, { name: 'other' })]), 3)
  receive('Delta', 'b', 4, buildDelta({ removedGuests: [100] }))
  expect(cluster('a')?.guests.get(100)?.name).toBe('guest-100')
  expect(cluster('b')?.guests.size).toBe(0)
})

it('drops removed clusters and lists added ones before their first snapshot', () => {
  receive('Snapshot', buildClusterView('b', [buildGuest(100)]), 3)
  const entry = (key: string) => ({ key, name: key, paused: false, origin: 'added' })
  receive('Clusters', [entry('b'), entry('c')])
  expect(Object.keys(useClusterStore.getState().clusters)).toEqual(['b'])
  expect(useClusterListStore.getState().list?.map(({ key }) => key)).toEqual(['b', 'c'])
})

it('reports a removal when a different cluster reuses the key', () => {
  onTestFinished(
    onClusterRemoved((key) => useTrendStore.setState(({ all: { [key]: _removed, ...all } }) => ({ all }))),
  )
  const sampleCount = () => useTrendStore.getState().all.a?.times.length
  const later = (observedAt: string | null, instance = 'one') => ({
    header: { ...clusterHeader, observedAt, instance },
  })
  receive('Snapshot', buildClusterView('a', [buildGuest(100)], later('2026-01-31T12:00:10Z')), 1)
  expect(sampleCount()).toBe(2)
  receive('Snapshot', buildClusterView('a', [], { nodes: [], ...later(null) }), 1)
  receive('Snapshot', buildClusterView('a', [buildGuest(100)], later('2026-01-31T12:00:20Z')), 2)
  expect(sampleCount()).toBe(3)
  receive('Snapshot', buildClusterView('a', [buildGuest(100)], later('2026-01-31T12:00:30Z', 'two')), 3)
  expect(sampleCount()).toBe(1)
})
