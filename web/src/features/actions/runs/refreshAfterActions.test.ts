import { expect, it } from 'vitest'
import type { EventView } from '../../../contract/hubs.gen.ts'
import { queryClient } from '../../../lib/api/queryClient.ts'
import { addEvents } from '../../events/store.ts'
import { refreshAfterActions } from './refreshAfterActions.ts'

const KEYS = [
  ['directory', 'lab'],
  ['directory', 'other'],
  ['monitorStatus', ''],
]

let lastId = 0

const createEvent = (type: string, data: unknown): EventView => ({
  id: ++lastId,
  at: '2026-01-31T12:00:00Z',
  type,
  severity: 'info',
  source: 'system',
  actor: null,
  cluster: null,
  node: null,
  target: null,
  summary: type,
  data,
  correlation: 'a1',
})

it.each([
  ['run.ended', { cluster: 'lab' }, [true, false, true]],
  ['safety.kill-switch', null, [false, false, true]],
  ['guest.started', null, [false, false, false]],
])('refreshes the affected views after %s', (type, data, expected) => {
  const session = new AbortController()
  for (const key of KEYS) {
    queryClient.setQueryData(key, [])
  }
  refreshAfterActions(session.signal)
  addEvents([createEvent(type, data)])
  session.abort()
  expect(KEYS.map((key) => queryClient.getQueryState(key)?.isInvalidated)).toEqual(expected)
})
