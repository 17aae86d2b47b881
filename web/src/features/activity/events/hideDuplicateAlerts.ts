import type { EventView } from '../../../contract/hubs.gen.ts'

function getAlertIds({ type, data }: EventView): readonly unknown[] {
  const hasAlerts =
    type === 'incident.opened' && typeof data === 'object' && data !== null && 'alerts' in data
  return hasAlerts && Array.isArray(data.alerts) ? data.alerts : []
}

/** An alert and the incident that it opened have the same summary, so only the incident is listed. */
export function hideDuplicateAlerts(events: readonly EventView[]): readonly EventView[] {
  const covered = new Set(events.flatMap(getAlertIds))
  return events.filter(({ type, correlation }) => type !== 'alert.raised' || !covered.has(correlation))
}
