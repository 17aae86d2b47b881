import type { HistoricalClusterState, MetricsResponse } from '../../contract/rest.gen.ts'
import { request } from '../../lib/request.ts'
import { buildPath } from '../../lib/urlPath.ts'

export const getMetrics = (cluster: string, target: string, range: string): Promise<MetricsResponse> =>
  request(buildPath('api', 'clusters', cluster, 'metrics', ...target.split('/')), { query: { range } })

export const getClusterStateAt = (cluster: string, time: string): Promise<HistoricalClusterState> =>
  request(buildPath('api', 'clusters', cluster, 'at'), { query: { time } })
