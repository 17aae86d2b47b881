import type { SignInResponse } from '../../contract/rest.gen.ts'
import { anonymousApi } from '../../lib/api/apiClient.ts'
import { storeAccessToken } from '../../lib/auth/tokens.ts'

/** Exchanges the token of a wall display's link for a read-only session. */
export const signInWithWallToken = async (token: string): Promise<SignInResponse> =>
  storeAccessToken(await anonymousApi.post('/api/auth/wall', { body: { token } }))

/** Creates the first account with the one-time token and signs it in. */
export const createAdmin = async (token: string, user: string, password: string): Promise<SignInResponse> =>
  storeAccessToken(await anonymousApi.post('/api/setup/admin', { body: { token, user, password } }))
