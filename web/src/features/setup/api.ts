import type { SetupState, SignInResponse } from '../../contract/rest.gen.ts'
import { sendRequest } from '../../lib/http.ts'
import { request, requestVoid } from '../../lib/request.ts'
import { storeAccessToken } from '../../lib/tokens.ts'

export const getSetupState = (): Promise<SetupState> => request('/api/setup')

/** Creates the first account with the one-time token and signs it in. */
export const createAdmin = async (token: string, user: string, password: string): Promise<SignInResponse> =>
  storeAccessToken(
    await sendRequest('/api/setup/admin', {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ token, user, password }),
    }),
  )

export const finishSetup = (): Promise<void> => requestVoid('/api/setup/finish', { method: 'POST' })
