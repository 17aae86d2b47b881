import type {
  OidcConnectionTest,
  OidcSettingsRequest,
  OidcSettingsView,
  OidcSignInTest,
} from '../../../contract/rest.gen.ts'
import { api, confirmingApi } from '../../../lib/api/request.ts'
import type { Version, Versioned } from '../../../lib/api/versions.ts'
import { PROVIDER_TIMEOUT_MS, type SsoFlow } from '../../../lib/auth/sso.ts'

export const ssoQuery = {
  queryKey: ['sso'],
  queryFn: (): Promise<Versioned<OidcSettingsView>> => api.getVersioned('/api/oidc'),
}

export const saveSsoSettings = (
  body: OidcSettingsRequest,
  version: Version,
): Promise<Versioned<OidcSettingsView>> =>
  confirmingApi('change single sign-on').putVersioned('/api/oidc', { body, version })

export const removeSsoSettings = (version: Version): Promise<void> =>
  confirmingApi('remove the provider').delete('/api/oidc', { version })

export const testSsoConnection = (body: OidcSettingsRequest): Promise<OidcConnectionTest> =>
  api.post('/api/oidc/test', { body, timeoutMs: PROVIDER_TIMEOUT_MS })

export const signInTestFlow: SsoFlow<OidcSignInTest> = {
  start: () => api.post('/api/oidc/test/start', { timeoutMs: PROVIDER_TIMEOUT_MS }),
  complete: (body) => api.post('/api/oidc/test/callback', { body, timeoutMs: PROVIDER_TIMEOUT_MS }),
}
