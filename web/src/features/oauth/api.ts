import type {
  NewOAuthClient,
  OAuthClientRequest,
  OAuthClientView,
  OAuthConsentRequest,
  OAuthConsentView,
  OAuthGrantView,
  OAuthRedirect,
} from '../../contract/rest.gen.ts'
import { request, requestVoid } from '../../lib/request.ts'
import { buildPath } from '../../lib/urlPath.ts'

/** `search` is the query string of the app's authorization request, with its `?`. */
export const getConsent = (search: string): Promise<OAuthConsentView> =>
  request(`/api/oauth/consent${search}`)

export const approveConsent = (search: string, consent: OAuthConsentRequest): Promise<OAuthRedirect> =>
  request(`/api/oauth/consent${search}`, { method: 'POST', body: consent })

export const getGrants = (): Promise<readonly OAuthGrantView[]> => request('/api/oauth/grants')

export const revokeGrant = (id: string): Promise<void> =>
  requestVoid(buildPath('api', 'oauth', 'grants', id), { method: 'DELETE' })

export const getClients = (): Promise<readonly OAuthClientView[]> => request('/api/oauth/clients')

export const addClient = (client: OAuthClientRequest): Promise<NewOAuthClient> =>
  request('/api/oauth/clients', { method: 'POST', body: client })

export const deleteClient = (id: string): Promise<void> =>
  requestVoid(buildPath('api', 'oauth', 'clients', id), { method: 'DELETE' })
