import { expect, it } from 'vitest'
import { formatAvailability, formatMeasured, formatTrend, summarizeAvailability } from './reportText.ts'

it.each([
  [0.99999, 1, '99.99%', 'The whole week'],
  [1, 0.5, '100%', '50% of the week'],
  [0, 0.001, '0%', 'Under 1% of the week'],
  [null, 0, 'Unknown', 'No data'],
])('shows an availability of %s measured for %s of the week', (availability, measured, value, period) => {
  const item = { name: 'pve1', availability, measured }
  expect([formatAvailability(item), formatMeasured(item)]).toEqual([value, period])
})

it('shows a storage trend only if there is history', () => {
  const storage = { storage: 'nas', usage: 0.5, changeBytes: null, changeSince: null, daysUntilFull: null }
  expect(formatTrend(storage)).toBe('Not enough data')
  expect(
    formatTrend({
      ...storage,
      changeBytes: 2 ** 30,
      changeSince: '2026-11-23T12:00:00Z',
      daysUntilFull: 12.2,
    }),
  ).toMatch(/^\+1(\.0)? GiB since .*, full in 12 days$/)
})

it('weights the availability of each node by its data, and admits missing data', () => {
  const nodes = [
    { name: 'a', availability: 1, measured: 0.75 },
    { name: 'b', availability: 0.5, measured: 0.25 },
  ]
  expect(summarizeAvailability(nodes)).toEqual({ value: '87.5%', note: 'in 50% of the week' })
  expect(summarizeAvailability([{ name: 'a', availability: null, measured: 0 }]).value).toBe('Unknown')
})
