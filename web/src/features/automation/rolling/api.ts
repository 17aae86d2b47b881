import type { RollingUpdateList } from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/request.ts'

/** Lists the updates of one cluster, or of all clusters if the key is empty. */
export const getRollingUpdates = (cluster: string): Promise<RollingUpdateList> =>
  api.get('/api/rolling-updates', { query: { cluster: cluster || null } })
