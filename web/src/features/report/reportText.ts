import type { WeeklyAvailability, WeeklyStorageUsage } from '../../contract/rest.gen.ts'
import { formatBytes, formatCount, formatDate } from '../../lib/format.ts'

const FULLY_MEASURED = 0.99
const MAX_FORECAST_DAYS = 365

/** Rounds down, so that a short outage does not show as 100%. */
export const formatAvailability = ({ availability }: WeeklyAvailability): string =>
  availability === null ? 'Unknown' : `${Math.floor(availability * 10_000) / 100}%`

export function formatMeasured({ measured }: WeeklyAvailability): string {
  if (measured === 0) {
    return 'No data'
  }
  if (measured >= FULLY_MEASURED) {
    return 'The whole week'
  }
  return `${measured < 0.01 ? 'Under 1' : Math.floor(measured * 100)}% of the week`
}

export function formatTrend({ changeBytes, changeSince, daysUntilFull }: WeeklyStorageUsage): string {
  if (typeof changeBytes !== 'number' || !changeSince) {
    return 'Not enough data'
  }
  const change = `${changeBytes < 0 ? '−' : '+'}${formatBytes(Math.abs(changeBytes))} since ${formatDate(changeSince)}`
  return typeof daysUntilFull === 'number' && daysUntilFull <= MAX_FORECAST_DAYS
    ? `${change}, full in ${formatCount(Math.round(daysUntilFull), 'day')}`
    : change
}
