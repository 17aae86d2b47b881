import type { Severity } from '../../../contract/hubs.gen.ts'
import type { SeverityFilter } from '../../events/store.ts'

/** An omitted filter matches all events. */
export interface EventFilters {
  /** A prefix of the event type, such as `guest`. */
  readonly kind?: string
  /** Such as `guest/104`. A node matches all events on that node. */
  readonly target?: string
  readonly from?: string
  readonly to?: string
  readonly allClusters?: true
}

const SEVERITIES: readonly Severity[] = ['warning', 'error', 'critical']
const PARAMETERS = ['kind', 'target', 'from', 'to'] as const

/** Reads the event filters from a query string. Invalid values are ignored. */
export function readFiltersFromUrl(search = location.search): {
  readonly severity: SeverityFilter
  readonly more: EventFilters
} {
  const query = new URLSearchParams(search)
  const entries = PARAMETERS.flatMap((name) => {
    const value = query.get(name)
    const isInvalidDate = (name === 'from' || name === 'to') && Number.isNaN(Date.parse(value ?? ''))
    return value && !isInvalidDate ? [[name, value] as const] : []
  })
  return {
    severity: SEVERITIES.find((severity) => severity === query.get('severity')) ?? null,
    more: { ...Object.fromEntries(entries), ...(query.has('everywhere') ? { allClusters: true } : {}) },
  }
}
