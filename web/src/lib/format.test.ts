import { afterEach, expect, it, vi } from 'vitest'
import {
  capitalize,
  formatByteRate,
  formatBytes,
  formatCount,
  formatDuration,
  formatPercent,
  formatTimestamp,
  formatUsage,
  safeRatio,
} from './format.ts'

it.each([
  [0, '0 B'],
  [1_023, '1023 B'],
  [1_536, '1.5 KiB'],
  [137_438_953_472, '128 GiB'],
  [8_000_000_000_000, '7.3 TiB'],
  [null, '—'],
])('formats %s bytes as %s', (value, text) => {
  expect(formatBytes(value)).toBe(text)
})

it.each([
  [0, '0%'],
  [0.004, '0.4%'],
  [0.0996, '10%'],
  [0.437, '44%'],
  [1, '100%'],
  [null, '—'],
])('formats the fraction %s as %s', (value, text) => {
  expect(formatPercent(value)).toBe(text)
})

it.each([
  [0, '0s'],
  [59, '59s'],
  [3_600, '1h'],
  [3_661, '1h 1m'],
  [93_600, '1d 2h'],
  [null, '—'],
])('formats %s seconds as %s', (value, text) => {
  expect(formatDuration(value)).toBe(text)
})

it('never formats an unknown value as a number', () => {
  expect(formatByteRate(null)).toBe('—')
  expect(safeRatio(null, 10)).toBeNull()
  expect(safeRatio(1, 0)).toBeNull()
  expect(formatUsage(null, 2 ** 30)).toBe('1.0 GiB, usage unknown')
  expect(formatUsage(null, null)).toBe('—')
})

it('makes the noun agree with the count', () => {
  expect(formatCount(0, 'fix')).toBe('0 fixes')
  expect(formatCount(2, 'entry')).toBe('2 entries')
  expect(formatCount(2, 'API key')).toBe('2 API keys')
  expect(formatCount(1, 'node')).toBe('1 node')
  expect(formatCount(5_000, 'guest')).toBe('5,000 guests')
})

afterEach(() => void vi.useRealTimers())

it.each([
  ['2026-03-04T09:05:07', '09:05:07'],
  ['2026-01-02T14:30:00', '2 Jan 14:30'],
  ['2025-12-25T14:30:00', '25 Dec 2025 14:30'],
])('formats the timestamp %s as %s', (timestamp, text) => {
  vi.useFakeTimers({ now: new Date('2026-03-04T12:00:00') })
  expect(formatTimestamp(timestamp)).toBe(text)
})

it.each([
  ['the guest is running', 'The guest is running'],
  ['web (101) is running again', 'web (101) is running again'],
  ['pve1 has no quorum', 'pve1 has no quorum'],
])('capitalizes “%s” without changing a name', (text, expected) => {
  expect(capitalize(text)).toBe(expected)
})
