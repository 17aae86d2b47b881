import { beforeEach, expect, it } from 'vitest'
import type { EventView, Severity } from '../../contract/hubs.gen.ts'
import { addEvents, feedKey, mergeEvents, updateFeed, useEventStore } from './store.ts'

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
  useEventStore.getState().feeds[feedKey(cluster, severity)]?.items.map((item) => item.id)

beforeEach(() => {
  useEventStore.setState({ feeds: {}, lastId: null })
  for (const cluster of ['east', 'west']) {
    updateFeed(feedKey(cluster, null), (feed) => feed)
  }
  updateFeed(feedKey('east', 'warning'), (feed) => feed)
})

it('adds an event only to the feed of its cluster', () => {
  addEvents([event(1, 'east'), event(2, 'west')])
  expect(ids('east')).toEqual([1])
  expect(ids('west')).toEqual([2])
})

it('adds an event without a cluster to every feed', () => {
  addEvents([event(3, null)])
  expect(ids('east')).toEqual([3])
  expect(ids('west')).toEqual([3])
})

it('filters by minimum severity', () => {
  addEvents([event(1, 'east', 'info'), event(2, 'east', 'warning'), event(3, 'east', 'critical')])
  expect(ids('east', 'warning')).toEqual([3, 2])
})

it('deduplicates replayed events and tracks the newest id', () => {
  addEvents([event(4, 'east'), event(5, 'east')])
  addEvents([event(5, 'east'), event(6, 'east')])
  expect(ids('east')).toEqual([6, 5, 4])
  expect(useEventStore.getState().lastId).toBe(6)
})

it('limits the size of a feed', () => {
  const many = Array.from({ length: 6_000 }, (_, i) => event(i, 'east'))
  expect(mergeEvents(many, [])).toHaveLength(5_000)
  expect(mergeEvents(many, [])[0]?.id).toBe(5_999)
})
