import type { Severity } from '../../../contract/hubs.gen.ts'
import type { EventPageView, HealthView, MetricsResponse } from '../../../contract/rest.gen.ts'
import { buildPath } from '../../../lib/urlPath.ts'
import { request } from '../../../lib/request.ts'

/** Of all clusters when none is named. */
export const getEvents = (
  cluster: string | null,
  severity: Severity | null,
  before: number | null,
  more: Readonly<Partial<Record<'type' | 'node' | 'target' | 'from' | 'to', string | null>>> = {},
): Promise<EventPageView> =>
  request('/api/events', {
    query: { limit: 100, cluster, general: cluster === null ? null : true, severity, before, ...more },
  })

export const getMetrics = (cluster: string, target: string, range: string): Promise<MetricsResponse> =>
  request(buildPath('api', 'clusters', cluster, 'metrics', ...target.split('/')), { query: { range } })

export const getServerHealth = (): Promise<HealthView> => request('/api/health')
