import { createStore } from '../../lib/createStore.ts'
import { browserHistory, navigate } from '../../lib/routing/navigation.ts'

export const TIME_RANGES = ['hour', 'day', 'week', 'month', 'year'] as const
export type TimeRange = (typeof TIME_RANGES)[number]

const PARAMETER = 'range'

function getRangeFromUrl(): TimeRange | null {
  const value = new URLSearchParams(browserHistory.location.search).get(PARAMETER)
  return TIME_RANGES.find((range) => range === value) ?? null
}

/** The time range of the charts. It carries over to a page whose URL has no range. */
export const useTimeRangeStore = createStore<{ readonly range: TimeRange }>('timeRange', () => ({
  range: getRangeFromUrl() ?? 'hour',
}))

browserHistory.subscribe(() => {
  const range = getRangeFromUrl()
  if (range !== null) {
    useTimeRangeStore.setState({ range })
  }
})

function buildUrl(range: TimeRange): string {
  const url = new URL(browserHistory.location.href, location.origin)
  url.searchParams.set(PARAMETER, range)
  return url.href
}

/** Writes the range to the URL, so that links include it and Back restores the previous range. */
export function setTimeRange(range: TimeRange): void {
  if (getRangeFromUrl() === null) {
    navigate(buildUrl(useTimeRangeStore.getState().range), true)
  }
  navigate(buildUrl(range))
}
