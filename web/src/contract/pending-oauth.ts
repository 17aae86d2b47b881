import type { AccessScope } from './pending-scope.ts'
import type { Role, Tier } from './rest.gen.ts'

export interface OAuthConsentView {
  readonly clientName: string
  readonly selfRegistered: boolean
  readonly redirectHost: string
  readonly loopback: boolean
  readonly denyUrl: string
}

export interface OAuthConsentRequest {
  readonly role: Role
  readonly ceiling: Tier
  readonly scope?: AccessScope | null
  readonly days?: number | null
}

export interface OAuthRedirect {
  readonly url: string
}

export interface OAuthGrantView {
  readonly id: string
  readonly name: string
  readonly clientName: string
  readonly redirectHost: string
  readonly owner: string
  readonly role: Role
  readonly ceiling: Tier
  readonly scope: AccessScope | null
  readonly createdAt: string
  readonly usedAt: string | null
  readonly expiresAt: string | null
}

export interface OAuthClientView {
  readonly id: string
  readonly name: string
  readonly redirectUris: readonly string[]
  readonly requirePkce: boolean
  readonly createdBy: string | null
  readonly createdAt: string
}

export interface OAuthClientRequest {
  readonly name: string
  readonly redirectUris: readonly string[]
  readonly requirePkce?: boolean | null
}

export interface NewOAuthClient {
  readonly client: OAuthClientView
  readonly secret: string
}
