import type { Severity } from '../../../contract/hubs.gen.ts'
import type { SeverityFilter, EventFilters } from './store.ts'
import { navigate } from '../../../lib/navigation.ts'

const severities: readonly string[] = ['warning', 'error', 'critical'] satisfies readonly Severity[]
const parts = ['kind', 'target', 'from', 'to'] as const

/** What the address asks for, so that a filtered feed can be reloaded and sent to somebody. */
export function readFiltersFromUrl(): { readonly severity: SeverityFilter; readonly more: EventFilters } {
  const query = new URLSearchParams(location.search)
  const severity = query.get('severity') ?? ''
  const own = parts.flatMap((part) => {
    const value = query.get(part)
    const bad = (part === 'from' || part === 'to') && Number.isNaN(Date.parse(value ?? ''))
    return value && !bad ? [[part, value] as const] : []
  })
  return {
    severity: severities.includes(severity) ? (severity as Severity) : null,
    more: { ...Object.fromEntries(own), ...(query.has('everywhere') ? { allClusters: true } : {}) },
  }
}

export function writeFiltersToUrl(severity: SeverityFilter, { allClusters: everywhere, ...own }: EventFilters): void {
  const query = new URLSearchParams({
    ...(severity ? { severity } : {}),
    ...own,
    ...(everywhere ? { everywhere: '' } : {}),
  })
  navigate(query.size > 0 ? `${location.pathname}?${query}` : location.pathname, true)
}
