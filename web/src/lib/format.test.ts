import { expect, it } from 'vitest'
import { formatBytes, formatCount, formatDuration, formatPercent, formatByteRate, safeRatio, formatUsage } from './format.ts'

it.each([
  [0, '0 B'],
  [1_023, '1023 B'],
  [1_536, '1.5 KiB'],
  [137_438_953_472, '128 GiB'],
  [8_000_000_000_000, '7.3 TiB'],
  [null, '—'],
])('%s bytes read %s', (value, words) => {
  expect(formatBytes(value)).toBe(words)
})

it.each([
  [0, '0%'],
  [0.004, '0.4%'],
  [0.0996, '10.0%'],
  [0.437, '44%'],
  [1, '100%'],
  [null, '—'],
])('a share of %s reads %s', (value, words) => {
  expect(formatPercent(value)).toBe(words)
})

it.each([
  [0, '0s'],
  [59, '59s'],
  [3_600, '1h'],
  [3_661, '1h 1m'],
  [93_600, '1d 2h'],
  [null, '—'],
])('%s seconds read %s', (value, words) => {
  expect(formatDuration(value)).toBe(words)
})

it('the unknown is never a number', () => {
  expect(formatByteRate(null)).toBe('—')
  expect(safeRatio(null, 10)).toBeNull()
  expect(safeRatio(1, 0)).toBeNull()
  expect(formatUsage(null, 2 ** 30)).toBe('1.0 GiB, use unknown')
  expect(formatUsage(null, null)).toBe('—')
})

it('counts in words', () => {
  expect(formatCount(1, 'node')).toBe('1 node')
  expect(formatCount(5_000, 'guest')).toBe('5,000 guests')
})
