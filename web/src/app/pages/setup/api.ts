import type { SetupState } from '../../../contract/rest.gen.ts'
import { request, requestVoid } from '../../../lib/request.ts'

export const getSetupState = (): Promise<SetupState> => request('/api/setup')

export const finishSetup = (): Promise<void> => requestVoid('/api/setup/finish', { method: 'POST' })
