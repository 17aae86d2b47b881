import type { SetupState, SignInResponse } from '../../contract/rest.gen.ts'
import { storeAccessToken } from '../../lib/tokens.ts'
import { sendRequest } from '../../lib/http.ts'
import { requestVoid, request } from '../../lib/request.ts'

export const getSetupState = (): Promise<SetupState> => request('/api/setup')

/** Makes the first account by the one-time token, and signs it in. */
export const createAdmin = async (token: string, user: string, password: string): Promise<SignInResponse> =>
  storeAccessToken(
    await sendRequest('/api/setup/admin', {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ token, user, password }),
    }),
  )

export const finishSetup = (): Promise<void> => requestVoid('/api/setup/finish', { method: 'POST' })
