import type {
  OidcConnectionTest,
  OidcSettingsRequest,
  OidcSettingsView,
  OidcSignInTest,
} from '../../../contract/rest.gen.ts'
import { api, confirmingApi } from '../../../lib/api/request.ts'
import { PROVIDER_TIMEOUT_MS, type SsoFlow } from '../../../lib/auth/sso.ts'

export const SSO_QUERY_KEY = ['sso']

export const getSsoSettings = (): Promise<OidcSettingsView> => api.get('/api/oidc')

export const saveSsoSettings = (body: OidcSettingsRequest): Promise<OidcSettingsView> =>
  confirmingApi('change single sign-on').put('/api/oidc', { body })

export const removeSsoSettings = (): Promise<void> => confirmingApi('remove the provider').delete('/api/oidc')

export const testSsoConnection = (body: OidcSettingsRequest): Promise<OidcConnectionTest> =>
  api.post('/api/oidc/test', { body, timeoutMs: PROVIDER_TIMEOUT_MS })

export const signInTestFlow: SsoFlow<OidcSignInTest> = {
  start: () => api.post('/api/oidc/test/start', { timeoutMs: PROVIDER_TIMEOUT_MS }),
  complete: (body) => api.post('/api/oidc/test/callback', { body, timeoutMs: PROVIDER_TIMEOUT_MS }),
}
