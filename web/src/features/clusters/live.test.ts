import { beforeEach, expect, it, vi } from 'vitest'
import { buildDelta, buildGuest, clusterHeader, buildGuestNumbers, buildClusterView } from '../../../tests/support/clusterFixtures.ts'
import { useClusterStore } from './store.ts'
import { useClusterListStore } from './clusterListStore.ts'
import { useTrendStore } from './trendStore.ts'
import { subscribeToClusters } from './live.ts'

const wire = vi.hoisted(() => ({
  handlers: new Map<string, (...args: never[]) => void>(),
  call: vi.fn(() => Promise.resolve()),
}))

vi.mock('../../lib/realtime.ts', () => ({
  connect: () => ({
    on: (method: string, handler: (...args: never[]) => void) => wire.handlers.set(method, handler),
    call: wire.call,
    keep: () => new Promise(() => {}),
  }),
}))

const say = (method: string, ...args: unknown[]) => wire.handlers.get(method)?.(...(args as never[]))
const cluster = (key: string) => useClusterStore.getState().clusters[key]

beforeEach(() => {
  wire.call.mockClear()
  useClusterStore.setState({ clusters: {} })
  useTrendStore.setState({ all: {} })
  void subscribeToClusters(new AbortController().signal, () => Promise.resolve(true))
  say('Snapshot', buildClusterView('a', [buildGuest(100)]), 7)
})

it('applies the delta that follows', () => {
  say('Delta', 'a', 8, buildDelta({ guestNumbers: buildGuestNumbers([100], 500) }))
  expect(cluster('a')?.guests.get(100)?.cpu).toBe(0.5)
  expect(wire.call).not.toHaveBeenCalled()
})

it('a large cluster is shown once the last of its guests came, and none of an older state among them', () => {
  say('Guests', 'a', 19, [buildGuest(900)])
  say('Guests', 'a', 20, [buildGuest(101), buildGuest(102)])
  say('Guests', 'a', 20, [buildGuest(103)])
  expect([...(cluster('a')?.guests.keys() ?? [])]).toEqual([100])
  say('Snapshot', buildClusterView('a', [buildGuest(104)]), 20)
  expect([...(cluster('a')?.guests.keys() ?? [])]).toEqual([101, 102, 103, 104])
  say('Snapshot', buildClusterView('a', [buildGuest(104)]), 20)
  expect([...(cluster('a')?.guests.keys() ?? [])]).toEqual([104])
})

it('asks once for everything when a delta is missing, and applies nothing until then', () => {
  say('Delta', 'a', 9, buildDelta({ guestNumbers: buildGuestNumbers([100], 500) }))
  say('Delta', 'a', 10, buildDelta({ guestNumbers: buildGuestNumbers([100], 600) }))
  expect(wire.call).toHaveBeenCalledExactlyOnceWith('Resync')
  expect(cluster('a')?.guests.get(100)?.cpu).toBe(0.1)
  say('Snapshot', buildClusterView('a', [buildGuest(100, { cpu: 0.6 })]), 10)
  say('Delta', 'a', 11, buildDelta({ guestNumbers: buildGuestNumbers([100], 700) }))
  expect(cluster('a')?.guests.get(100)?.cpu).toBe(0.7)
})

it('drops what is older than what it has', () => {
  say('Delta', 'a', 7, buildDelta({ removedGuests: [100] }))
  expect(cluster('a')?.guests.size).toBe(1)
  expect(wire.call).not.toHaveBeenCalled()
})

it('a heartbeat ahead of us twice means a loss', () => {
  say('Heartbeat', 'a', 8, '2026-01-31T12:00:00Z', null)
  expect(wire.call).not.toHaveBeenCalled()
  say('Heartbeat', 'a', 8, '2026-01-31T12:00:10Z', null)
  expect(wire.call).toHaveBeenCalledExactlyOnceWith('Resync')
})

it('a heartbeat tells of blindness and of its end', () => {
  say('Heartbeat', 'a', 7, '2026-01-31T12:00:00Z', '2026-01-31T11:59:00Z')
  expect(cluster('a')?.header.blindSince).toBe('2026-01-31T11:59:00Z')
  say('Heartbeat', 'a', 7, '2026-01-31T12:00:10Z', null)
  expect(cluster('a')?.header.blindSince).toBeNull()
})

it('two clusters with the same names and ids stay apart', () => {
  say('Snapshot', buildClusterView('b', [buildGuest(100, { name: 'other' })]), 3)
  say('Delta', 'b', 4, buildDelta({ removedGuests: [100] }))
  expect(cluster('a')?.guests.get(100)?.name).toBe('guest-100')
  expect(cluster('b')?.guests.size).toBe(0)
})

it('what is no longer watched leaves the screen, and what was added is known before it was read', () => {
  say('Snapshot', buildClusterView('b', [buildGuest(100)]), 3)
  const entry = (key: string) => ({ key, name: key, paused: false, origin: 'added' })
  say('Clusters', [entry('b'), entry('c')])
  expect(Object.keys(useClusterStore.getState().clusters)).toEqual(['b'])
  expect(useClusterListStore.getState().list?.map(({ key }) => key)).toEqual(['b', 'c'])
})

it('another cluster under the same key, put there unseen, begins with no past', () => {
  const past = () => useTrendStore.getState().all.a?.times.length
  const later = (observedAt: string | null, instance = 'one') => ({
    header: { ...clusterHeader, observedAt, instance },
  })
  say('Snapshot', buildClusterView('a', [buildGuest(100)], later('2026-01-31T12:00:10Z')), 1)
  expect(past()).toBe(2)
  say('Snapshot', buildClusterView('a', [], { nodes: [], ...later(null) }), 1)
  say('Snapshot', buildClusterView('a', [buildGuest(100)], later('2026-01-31T12:00:20Z')), 2)
  expect(past()).toBe(3)
  say('Snapshot', buildClusterView('a', [buildGuest(100)], later('2026-01-31T12:00:30Z', 'two')), 3)
  expect(past()).toBe(1)
})
