import type { WeeklyAvailability, WeeklyStorageUsage } from '../../contract/rest.gen.ts'
import { formatBytes, formatCount, formatDate, formatPercent } from '../../lib/format.ts'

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

/** The availability of all nodes, each weighted by how long it was measured. */
export function summarizeAvailability(nodes: readonly WeeklyAvailability[]) {
  const measured = nodes.reduce((sum, node) => sum + node.measured, 0)
  // Summing the downtime keeps a week without any at exactly 100%.
  const downtime = nodes.reduce((sum, node) => sum + (1 - (node.availability ?? 1)) * node.measured, 0)
  if (measured === 0) {
    return { value: 'Unknown', note: null }
  }
  const overall = { name: '', availability: 1 - downtime / measured, measured: measured / nodes.length }
  return {
    value: formatAvailability(overall),
    note: overall.measured < FULLY_MEASURED ? `in ${formatMeasured(overall).toLowerCase()}` : null,
  }
}

const formatChange = (bytes: number) => `${bytes < 0 ? '−' : '+'}${formatBytes(Math.abs(bytes))}`

export const formatUsageWithChange = ({ usage, changeBytes }: WeeklyStorageUsage): string =>
  changeBytes ? `${formatPercent(usage)} (${formatChange(changeBytes)})` : formatPercent(usage)

export function formatTrend({ changeBytes, changeSince, daysUntilFull }: WeeklyStorageUsage): string {
  if (typeof changeBytes !== 'number' || !changeSince) {
    return 'Not enough data'
  }
  const change = `${formatChange(changeBytes)} since ${formatDate(changeSince)}`
  return typeof daysUntilFull === 'number' && daysUntilFull <= MAX_FORECAST_DAYS
    ? `${change}, full in ${formatCount(Math.round(daysUntilFull), 'day')}`
    : change
}
