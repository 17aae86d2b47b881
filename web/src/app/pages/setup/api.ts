import type { SetupState } from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'

export const getSetupState = (): Promise<SetupState> => api.get('/api/setup')

export const finishSetup = (): Promise<void> => api.post('/api/setup/finish')
