import type { GuestUpdateList } from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/request.ts'

/** Lists the updates of one cluster, or of all clusters if the key is empty. */
export const getGuestUpdates = (cluster: string): Promise<GuestUpdateList> =>
  api.get('/api/guest-updates', { query: { cluster: cluster || null } })
