import { act, renderHook } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import type { EventView } from '../../contract/hubs.gen.ts'
import { addEvents } from './store.ts'
import { useOnEvent } from './useOnEvent.ts'

const event = (id: number, type: string, cluster = 'lab'): EventView => ({
  id,
  at: '2026-01-31T12:00:00Z',
  type,
  severity: 'info',
  source: 'monitor',
  actor: null,
  cluster,
  node: null,
  target: null,
  summary: type,
  data: null,
  correlation: null,
})

it('detects a matching event among synchronous updates', () => {
  const callback = vi.fn()
  renderHook(() => useOnEvent('lab', ['incident.'], callback))
  act(() => {
    addEvents([event(1, 'incident.resolved')])
    addEvents([event(2, 'guest.started')])
    addEvents([event(3, 'incident.opened', 'other')])
  })
  expect(callback).toHaveBeenCalledOnce()
})
