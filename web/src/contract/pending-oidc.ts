import type { AccessScope } from './pending-scope.ts'

export interface OidcStatus {
  readonly name: string | null
}

export interface OidcAuthorization {
  readonly url: string
  readonly state: string
}

export interface OidcCallbackRequest {
  readonly state: string
  readonly code?: string | null
  readonly iss?: string | null
  readonly error?: string | null
}

export interface OidcConfirmation {
  readonly proof: string
}

export interface OidcGroupMapping {
  readonly group: string
  readonly role: string
  readonly scope?: AccessScope | null
}

export interface OidcSettings {
  readonly enabled: boolean
  readonly name: string
  readonly issuer: string
  readonly clientId: string
  readonly scopes: string
  readonly groupsClaim: string
  readonly sessionHours: number
  readonly mappings: readonly OidcGroupMapping[]
}

export interface OidcSettingsView {
  readonly settings: OidcSettings | null
  readonly hasClientSecret: boolean
  readonly redirectUri: string
}

export interface OidcSettingsRequest {
  readonly settings: OidcSettings
  readonly clientSecret?: string | null
}

export interface OidcConnectionTest {
  readonly signingKeys: number
  readonly warnings: readonly string[]
}

export interface OidcSignInTest {
  readonly subject: string
  readonly userName: string | null
  readonly groups: readonly string[]
  readonly mapping: OidcGroupMapping | null
  readonly canReauthenticate: boolean
}
