import type { NodeSensors, SensorHistory } from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'

export const getSensors = (key: string, node: string): Promise<NodeSensors> =>
  api.get('/api/clusters/{key}/nodes/{node}/sensors', { path: { key, node } })

export const getSensorHistory = (
  key: string,
  node: string,
  sensor: string,
  hours: number,
): Promise<SensorHistory> =>
  api.get('/api/clusters/{key}/nodes/{node}/sensors/{sensor}/history', {
    path: { key, node, sensor },
    query: { hours },
  })
