import { beforeEach, expect, it } from 'vitest'
import type { EventView, Severity } from '../../../contract/hubs.gen.ts'
import { feedKey, addEvents, mergeEvents, updateFeed, useEventStore } from './store.ts'

const event = (id: number, cluster: string | null, severity: Severity = 'info'): EventView => ({
  id,
  at: '2026-01-31T12:00:00Z',
  type: 'guest.started',
  severity,
  source: 'monitor',
  actor: null,
  cluster,
  node: null,
  target: null,
  summary: `event ${id}`,
  data: null,
  correlation: null,
})

const ids = (cluster: string, severity: Severity | null = null) =>
  useEventStore.getState().feeds[feedKey(cluster, severity)]?.items.map((each) => each.id)

beforeEach(() => {
  useEventStore.setState({ feeds: {}, lastId: null })
  for (const cluster of ['east', 'west']) {
    updateFeed(feedKey(cluster, null), (feed) => feed)
  }
  updateFeed(feedKey('east', 'warning'), (feed) => feed)
})

it('an event reaches the feed of its cluster alone', () => {
  addEvents([event(1, 'east'), event(2, 'west')])
  expect(ids('east')).toEqual([1])
  expect(ids('west')).toEqual([2])
})

it('what belongs to no cluster reaches all', () => {
  addEvents([event(3, null)])
  expect(ids('east')).toEqual([3])
  expect(ids('west')).toEqual([3])
})

it('a filtered feed takes its severity and worse', () => {
  addEvents([event(1, 'east', 'info'), event(2, 'east', 'warning'), event(3, 'east', 'critical')])
  expect(ids('east', 'warning')).toEqual([3, 2])
})

it('a narrowed feed takes what is of its kind, its target and its time', () => {
  const feeds = [
    { kind: 'guest' },
    { kind: 'gues' },
    { target: 'guest/104' },
    { target: 'node/pve1' },
    { from: '2026-01-31T12:00:00Z', to: '2026-01-31T13:00:00Z' },
    { from: '2026-01-31T12:00:01Z' },
    { everywhere: true },
  ] as const
  for (const more of feeds) {
    updateFeed(feedKey('east', null, more), (feed) => feed)
  }
  addEvents([
    { ...event(1, 'east'), target: 'guest/104', node: 'pve1' },
    { ...event(2, 'east'), type: 'node.online', node: 'pve1', at: '2026-01-31T11:59:59Z' },
    event(3, 'west'),
  ])
  const seen = feeds.map((more) =>
    useEventStore.getState().feeds[feedKey('east', null, more)]?.items.map(({ id }) => id),
  )
  expect(seen).toEqual([[1], [], [1], [2, 1], [1], [], [3, 2, 1]])
})

it('replayed events are not doubled, and the newest id is kept to catch up from', () => {
  addEvents([event(4, 'east'), event(5, 'east')])
  addEvents([event(5, 'east'), event(6, 'east')])
  expect(ids('east')).toEqual([6, 5, 4])
  expect(useEventStore.getState().lastId).toBe(6)
})

it('is bounded', () => {
  const many = Array.from({ length: 6_000 }, (_, i) => event(i, 'east'))
  expect(mergeEvents(many, [])).toHaveLength(5_000)
  expect(mergeEvents(many, [])[0]?.id).toBe(5_999)
})
