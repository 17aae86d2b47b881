import type { Severity } from '../../contract/hubs.gen.ts'
import type { EventPageView } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'

/** A null `cluster` selects all clusters. */
export const getEvents = (
  cluster: string | null,
  severity: Severity | null,
  before: number | null,
  filters: Readonly<Partial<Record<'type' | 'node' | 'target' | 'from' | 'to', string | null>>> = {},
): Promise<EventPageView> =>
  api.get('/api/events', {
    query: { limit: 100, cluster, general: cluster === null ? null : true, severity, before, ...filters },
  })
