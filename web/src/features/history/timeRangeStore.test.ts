import { beforeEach, expect, it, vi } from 'vitest'
import { navigate } from '../../lib/routing/navigation.ts'
import { setTimeRange, useTimeRangeStore } from './timeRangeStore.ts'

const range = () => useTimeRangeStore.getState().range

beforeEach(() => {
  navigate('/c/lab/node/pve1?range=hour', true)
})

it('writes the selected range to the URL', () => {
  setTimeRange('week')
  expect(range()).toBe('week')
  expect(location.pathname + location.search).toBe('/c/lab/node/pve1?range=week')
})

it('reads the range from a link and ignores an invalid one', () => {
  navigate('/c/lab/node/pve2?range=month')
  expect(range()).toBe('month')
  navigate('/c/lab/node/pve2?range=aeon')
  expect(range()).toBe('month')
})

it('keeps the range on another page, and Back restores it after a change', () => {
  setTimeRange('day')
  navigate('/c/lab/guest/100')
  expect(range()).toBe('day')
  const replaced = vi.spyOn(history, 'replaceState')
  setTimeRange('year')
  expect(String(replaced.mock.calls[0]?.[2])).toMatch(/\/guest\/100\?range=day$/)
  expect(location.search).toBe('?range=year')
})
