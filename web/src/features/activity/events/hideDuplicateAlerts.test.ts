import { expect, it } from 'vitest'
import type { EventView } from '../../../contract/hubs.gen.ts'
import { hideDuplicateAlerts } from './hideDuplicateAlerts.ts'

const event = (id: number, type: string, correlation: string | null, data: unknown = null) =>
  ({ id, type, correlation, data }) as EventView

it('lists a crash once, and keeps alerts that opened no listed incident', () => {
  const events = [
    event(4, 'alert.cleared', 'a1'),
    event(3, 'incident.opened', 'i1', { alerts: ['a1'] }),
    event(2, 'alert.raised', 'a1'),
    event(1, 'alert.raised', 'a2'),
  ]
  expect(hideDuplicateAlerts(events).map(({ id }) => id)).toEqual([4, 3, 1])
})
