import { requestIdentityConfirmation } from '../auth/identityConfirmation.ts'
import { getAuthHeaders, getTokenOwner, refreshAccessToken } from '../auth/tokens.ts'
import { type Authenticate, createApi } from './apiClient.ts'
import { ApiError, DEFAULT_TIMEOUT_MS, sendRequest } from './http.ts'

/** Sends a request with the access token. After a 401 response, refreshes the token and retries once. */
const withAccessToken: Authenticate = async (send) => {
  const owner = getTokenOwner()
  try {
    return await send(getAuthHeaders())
  } catch (error) {
    if (!(error instanceof ApiError) || error.status !== 401 || !(await refreshAccessToken())) {
      throw error
    }
    // A different user has signed in in another tab. The request must not be repeated under that account.
    if (owner !== null && getTokenOwner() !== owner) {
      throw error
    }
    return await send(getAuthHeaders())
  }
}

/** The REST API, as the signed-in user. */
export const api = createApi(withAccessToken)

/**
 * Like `api`, for changes that need a recent sign-in. If the server asks for one, the user confirms in a dialog and the
 * request is sent again. `purpose` completes the sentence "Confirm your identity to …".
 */
export const confirmingApi = (purpose: string) =>
  createApi(async (send) => {
    const owner = getTokenOwner()
    try {
      return await withAccessToken(send)
    } catch (error) {
      const needsConfirmation = error instanceof ApiError && error.code === 'PASSWORD_NEEDED'
      if (!needsConfirmation || !(await requestIdentityConfirmation(purpose)) || getTokenOwner() !== owner) {
        throw error
      }
      return await withAccessToken(send)
    }
  })

/** Loads a URL that the server returned, such as a camera image. `signal` replaces the timeout. */
export const fetchMedia = (url: string, signal?: AbortSignal): Promise<Response> =>
  withAccessToken((headers) =>
    sendRequest(new Request(url, { headers, signal: signal ?? AbortSignal.timeout(DEFAULT_TIMEOUT_MS) })),
  )
