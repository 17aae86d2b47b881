import type {
  NewWatcherPairing,
  WatcherPairingRequest,
  WatcherSetupView,
  WatcherView,
} from '../../contract/rest.gen.ts'
import { api, confirmingApi } from '../../lib/api/request.ts'

export const getWatchers = (): Promise<readonly WatcherView[]> => api.get('/api/watchers')

export const getWatcherSetup = (): Promise<WatcherSetupView> => api.get('/api/watchers/setup')

export const createPairing = (request: WatcherPairingRequest): Promise<NewWatcherPairing> =>
  confirmingApi('pair a watcher').post('/api/watchers', { body: request })

export const deleteWatcher = (id: string): Promise<void> => api.delete('/api/watchers/{id}', { path: { id } })
