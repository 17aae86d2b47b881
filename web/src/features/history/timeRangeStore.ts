import { create } from 'zustand'
import { navigate, useLocation } from '../../lib/navigation.ts'

export const TIME_RANGES = ['hour', 'day', 'week', 'month', 'year'] as const
export type TimeRange = (typeof TIME_RANGES)[number]

const NAME = 'range'

function inAddress(): TimeRange | null {
  const named = new URLSearchParams(location.search).get(NAME)
  return TIME_RANGES.find((range) => range === named) ?? null
}

/** How far back the charts reach; it stays when another page is opened whose address names none. */
export const useTimeRangeStore = create<{ readonly range: TimeRange }>(() => ({ range: inAddress() ?? 'hour' }))

useLocation.subscribe(() => {
  const range = inAddress()
  if (range !== null) {
    useTimeRangeStore.setState({ range })
  }
})

function at(range: TimeRange): string {
  const there = new URL(location.href)
  there.searchParams.set(NAME, range)
  return there.href
}

/** Puts it into the address, so that it can be passed on, and the way back leads to the one before. */
export function setTimeRange(range: TimeRange): void {
  if (inAddress() === null) {
    navigate(at(useTimeRangeStore.getState().range), true)
  }
  navigate(at(range))
}
