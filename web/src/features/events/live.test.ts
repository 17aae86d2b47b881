import { beforeEach, expect, it, vi } from 'vitest'
import type { EventView } from '../../contract/hubs.gen.ts'
import { loadEvents, subscribeToEvents } from './live.ts'
import { feedKey, updateFeed, useEventStore } from './store.ts'

const hub = vi.hoisted(() => ({
  handlers: new Map<string, (...args: never[]) => void>(),
  call: vi.fn(),
  connected: () => {},
}))

const api = vi.hoisted(() => ({ getEvents: vi.fn() }))
vi.mock('./api.ts', () => api)

vi.mock('../../lib/api/realtime.ts', () => ({
  createHubClient: () => ({
    on: (method: string, handler: (...args: never[]) => void) => hub.handlers.set(method, handler),
    invoke: hub.call,
    maintainConnection: (_signal: AbortSignal, callbacks: { onConnected(): void }) => {
      hub.connected = callbacks.onConnected
      return new Promise(() => {})
    },
  }),
}))

const event = (id: number): EventView => ({
  id,
  at: '2026-01-31T12:00:00Z',
  type: 'guest.started',
  severity: 'info',
  source: 'monitor',
  actor: null,
  cluster: 'a',
  node: null,
  target: null,
  summary: `event ${id}`,
  data: null,
  correlation: null,
})
const emit = (method: string, ...args: unknown[]) => hub.handlers.get(method)?.(...(args as never[]))
const ids = () => useEventStore.getState().feeds[feedKey('a', null)]?.items.map((item) => item.id)

beforeEach(() => {
  hub.call.mockReset()
  useEventStore.setState({ feeds: {}, lastId: 10 })
  updateFeed(feedKey('a', null), (feed) => ({ ...feed, status: 'idle' }))
  void subscribeToEvents(new AbortController().signal, () => Promise.resolve(true))
})

it('adds an event that follows the last one', () => {
  emit('Happened', event(11))
  expect(ids()).toEqual([11])
  expect(hub.call).not.toHaveBeenCalled()
  expect(useEventStore.getState().lastId).toBe(11)
})

it('adds the first event of a burst at once and batches the rest', () => {
  vi.useFakeTimers()
  const batches: number[][] = []
  const unsubscribe = useEventStore.subscribe(({ latestEvents }) =>
    batches.push(latestEvents.map(({ id }) => id)),
  )
  for (const id of [11, 12, 13, 14]) {
    emit('Happened', event(id))
  }
  vi.advanceTimersByTime(1_000)
  emit('Happened', event(15))
  unsubscribe()
  vi.useRealTimers()
  expect(batches).toEqual([[11], [12, 13, 14], [15]])
})

it('does not batch on a hidden page', () => {
  const hidden = vi.spyOn(document, 'hidden', 'get').mockReturnValue(true)
  for (const id of [11, 12]) {
    emit('Happened', event(id))
  }
  hidden.mockRestore()
  expect(ids()).toEqual([12, 11])
})

it('fills a gap from the last event before it', async () => {
  hub.call.mockResolvedValue({ events: [event(11), event(12), event(13)], more: false })
  emit('Happened', event(13))
  expect(hub.call).toHaveBeenCalledExactlyOnceWith('Since', 10)
  await vi.waitFor(() => expect(ids()).toEqual([13, 12, 11]))
  expect(useEventStore.getState().lastId).toBe(13)
})

it('retries a failed catch-up from the same event', async () => {
  vi.useFakeTimers()
  hub.call.mockRejectedValueOnce(new Error('gone')).mockResolvedValue({ events: [event(11)], more: false })
  hub.connected()
  await vi.advanceTimersByTimeAsync(10_000)
  vi.useRealTimers()
  expect(hub.call.mock.calls).toEqual([
    ['Since', 10],
    ['Since', 10],
  ])
  expect(ids()).toEqual([11])
})

it('does not treat events that a filter left out as missed', async () => {
  useEventStore.setState({ lastId: null })
  api.getEvents.mockResolvedValue({ items: [event(2)], next: null, newest: 90 })
  await loadEvents('a', 'error', false)
  emit('Happened', event(91))
  expect(hub.call).not.toHaveBeenCalled()
  expect(ids()).toEqual([91])
})

it('keeps the catch-up position when a later page reports a newer event', async () => {
  api.getEvents.mockResolvedValue({ items: [event(2)], next: null, newest: 90 })
  await loadEvents('a', 'error', false)
  expect(useEventStore.getState().lastId).toBe(10)
})
