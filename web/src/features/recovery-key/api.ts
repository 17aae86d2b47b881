import { queryOptions } from '@tanstack/react-query'
import type { RecoveryKeyStatus, RecoveryKeyView } from '../../contract/rest.gen.ts'
import { api, confirmingApi } from '../../lib/api/request.ts'

export const recoveryKeyQuery = queryOptions({
  queryKey: ['recoveryKey'],
  queryFn: (): Promise<RecoveryKeyStatus> => api.get('/api/recovery-key'),
})

export const revealRecoveryKey = (): Promise<RecoveryKeyView> =>
  confirmingApi('show the recovery key').post('/api/recovery-key/reveal')

export const confirmRecoveryKey = (id: string): Promise<RecoveryKeyStatus> =>
  api.post('/api/recovery-key/confirm', { body: { id } })
