import type { ServiceCheckHour } from '../../contract/rest.gen.ts'
import { formatMilliseconds, UNKNOWN } from '../../lib/format.ts'

const HOUR_MS = 3_600_000

/** Describes the hours that overlap the period. Unknown results count neither as passed nor as failed. */
export function describeAvailability(
  hours: readonly ServiceCheckHour[],
  periodHours: number,
  now: number,
): string {
  const recent = hours.filter(({ start }) => Date.parse(start) > now - (periodHours + 1) * HOUR_MS)
  const sum = (value: (hour: ServiceCheckHour) => number) =>
    recent.reduce((total, hour) => total + value(hour), 0)
  const passed = sum((hour) => hour.passed)
  const total = passed + sum((hour) => hour.failed)
  const unknown = sum((hour) => hour.unknown)
  if (total === 0) {
    return UNKNOWN
  }
  // Rounded down, so that a failure is never shown as 100%.
  const parts = [`${Math.floor((passed * 10_000) / total) / 100}% passed (${passed} of ${total})`]
  if (unknown > 0) {
    parts.push(`${unknown} unknown`)
  }
  if (passed > 0) {
    parts.push(
      `${formatMilliseconds(sum((hour) => hour.passed * (hour.averageMs ?? 0)) / passed)} on average`,
    )
  }
  return parts.join(', ')
}
