import type { SignInResponse } from '../../contract/rest.gen.ts'
import { sendRequest } from '../../lib/http.ts'
import { storeAccessToken } from '../../lib/tokens.ts'

/** Exchanges the token of a wall display's link for a read-only session. */
export const signInWithWallToken = async (token: string): Promise<SignInResponse> =>
  storeAccessToken(
    await sendRequest('/api/auth/wall', {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ token }),
    }),
  )

/** Creates the first account with the one-time token and signs it in. */
export const createAdmin = async (token: string, user: string, password: string): Promise<SignInResponse> =>
  storeAccessToken(
    await sendRequest('/api/setup/admin', {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ token, user, password }),
    }),
  )
