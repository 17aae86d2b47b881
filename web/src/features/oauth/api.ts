import type {
  NewOAuthClient,
  OAuthClientRequest,
  OAuthClientView,
  OAuthConsentRequest,
  OAuthConsentView,
  OAuthGrantView,
  OAuthRedirect,
} from '../../contract/rest.gen.ts'
import { api, confirmingApi } from '../../lib/api/request.ts'

/** `search` is the query string of the app's authorization request, with its `?`. It is passed on unchanged. */
export const getConsent = (search: string): Promise<OAuthConsentView> =>
  api.get('/api/oauth/consent', { querySerializer: () => search })

export const approveConsent = (search: string, consent: OAuthConsentRequest): Promise<OAuthRedirect> =>
  confirmingApi('connect this app').post('/api/oauth/consent', {
    querySerializer: () => search,
    body: consent,
  })

export const getGrants = (): Promise<readonly OAuthGrantView[]> => api.get('/api/oauth/grants')

export const setGrantFileConsent = (id: string, always: boolean): Promise<void> =>
  api.put('/api/oauth/grants/{id}/file-consent', { path: { id }, body: { always } })

export const revokeGrant = (id: string): Promise<void> =>
  api.delete('/api/oauth/grants/{id}', { path: { id } })

export const getClients = (): Promise<readonly OAuthClientView[]> => api.get('/api/oauth/clients')

export const addClient = (client: OAuthClientRequest): Promise<NewOAuthClient> =>
  confirmingApi('add an OAuth client').post('/api/oauth/clients', { body: client })

export const deleteClient = (id: string): Promise<void> =>
  api.delete('/api/oauth/clients/{id}', { path: { id } })
