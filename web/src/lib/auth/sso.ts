import type { OidcAuthorization, OidcCallbackRequest, OidcConfirmation } from '../../contract/rest.gen.ts'
import { api } from '../api/request.ts'

// public/sso.js uses the same three names.
const REQUEST_KEY = 'jarvis.sso.request'
const RESPONSE_KEY = 'jarvis.sso.response'
const CHANNEL_NAME = 'jarvis-sso'

const RESPONSE_LIFETIME_MS = 60_000

/** The server sends up to four requests to the provider, each with a timeout of 10 seconds. */
export const PROVIDER_TIMEOUT_MS = 45_000

/** The two requests of a sign-in at the provider. */
export interface SsoFlow<T> {
  readonly start: () => Promise<OidcAuthorization>
  readonly complete: (response: OidcCallbackRequest) => Promise<T>
}

/** Confirms the identity of the signed-in user. */
export const confirmationFlow: SsoFlow<OidcConfirmation> = {
  start: () => api.post('/api/auth/oidc/confirm/start', { timeoutMs: PROVIDER_TIMEOUT_MS }),
  complete: (body) => api.post('/api/auth/oidc/confirm/callback', { body, timeoutMs: PROVIDER_TIMEOUT_MS }),
}

/** Leaves the dashboard for the provider's sign-in page. The browser returns to the current address. */
export async function redirectToProvider(): Promise<void> {
  const { url, state } = await api.post('/api/auth/oidc/start', { timeoutMs: PROVIDER_TIMEOUT_MS })
  const returnTo = location.pathname + location.search + location.hash
  sessionStorage.setItem(REQUEST_KEY, JSON.stringify({ state, returnTo }))
  location.assign(url)
}

/** Returns the response with which the browser has just come back from the provider, only once. */
export function takeProviderResponse(): OidcCallbackRequest | null {
  try {
    const stored = JSON.parse(sessionStorage.getItem(RESPONSE_KEY) ?? 'null') as {
      response: OidcCallbackRequest
      receivedAt: number
    } | null
    sessionStorage.removeItem(RESPONSE_KEY)
    return stored && Date.now() - stored.receivedAt < RESPONSE_LIFETIME_MS ? stored.response : null
  } catch {
    // Blocked storage must not break the sign-in page.
    return null
  }
}

function waitForResponse(state: string, signal: AbortSignal): Promise<OidcCallbackRequest> {
  return new Promise((resolve, reject) => {
    const channel = new BroadcastChannel(CHANNEL_NAME)
    channel.onmessage = ({ data }: MessageEvent<OidcCallbackRequest>) => {
      if (data.state === state) {
        channel.close()
        resolve(data)
      }
    }
    signal.addEventListener('abort', () => {
      channel.close()
      reject(signal.reason)
    })
  })
}

/**
 * Runs a sign-in in a popup, so that the current page keeps its state. Call it from a click handler. A closed popup
 * cannot be detected, so the caller ends the wait with `signal`.
 */
export async function signInWithPopup<T>(flow: SsoFlow<T>, signal: AbortSignal): Promise<T> {
  const popup = window.open('', '_blank', 'popup,width=520,height=720')
  if (!popup) {
    throw new Error('The browser blocked the sign-in window. Allow pop-ups for this site and try again.')
  }
  let authorization: OidcAuthorization
  try {
    authorization = await flow.start()
    signal.throwIfAborted()
  } catch (error) {
    popup.close()
    throw error
  }
  const response = waitForResponse(authorization.state, signal)
  popup.location.href = authorization.url
  return flow.complete(await response)
}
