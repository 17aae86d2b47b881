import type { OidcConnectionTest, OidcSettingsRequest, OidcSettingsView } from '../../../contract/rest.gen.ts'
import { request, requestVoid } from '../../../lib/request.ts'
import { PROVIDER_TIMEOUT_MS } from '../../../lib/sso.ts'

export const SSO_QUERY_KEY = ['sso']

export const getSsoSettings = (): Promise<OidcSettingsView> => request('/api/oidc')

export const saveSsoSettings = (body: OidcSettingsRequest): Promise<OidcSettingsView> =>
  request('/api/oidc', { method: 'PUT', body })

export const removeSsoSettings = (): Promise<void> => requestVoid('/api/oidc', { method: 'DELETE' })

export const testSsoConnection = (body: OidcSettingsRequest): Promise<OidcConnectionTest> =>
  request('/api/oidc/test', { method: 'POST', body, timeoutMs: PROVIDER_TIMEOUT_MS })
