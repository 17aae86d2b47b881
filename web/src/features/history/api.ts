import { defaultPathSerializer } from 'openapi-fetch'
import type { HistoricalClusterState, MetricsResponse } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'

export const getMetrics = (cluster: string, target: string, range: string): Promise<MetricsResponse> =>
  api.get('/api/clusters/{key}/metrics/{target}', {
    path: { key: cluster, target },
    query: { range },
    // The target, such as `guest/104`, spans several segments.
    pathSerializer: (url, values) => defaultPathSerializer(url, values).replaceAll('%2F', '/'),
  })

export const getClusterStateAt = (cluster: string, time: string): Promise<HistoricalClusterState> =>
  api.get('/api/clusters/{key}/at', { path: { key: cluster }, query: { time } })
