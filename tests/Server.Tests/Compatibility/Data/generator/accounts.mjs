// Accounts, API keys, single sign-on and OAuth grants.
import { createHash } from 'node:crypto'
import { api, getCookies, request, signIn } from './api.mjs'
import { ISSUER, SSO_CLAIMS, SSO_CLIENT } from './mock.mjs'
import { KEYWORD, passwords, SERVER, secret } from './settings.mjs'

/** Needs the cluster, which a scope names. Returns the token of a wall link. */
export async function createAccounts() {
  await signIn('admin')
  await api('POST', '/api/users', { name: 'olga', role: 'operator', password: passwords.olga })
  await api('POST', '/api/users', { name: 'vik', role: 'viewer', password: passwords.vik })
  const scope = { clusters: ['lab'], pools: ['prod'] }
  await api('POST', '/api/users', { name: 'sue', role: 'viewer', password: passwords.sue, scope })
  await signIn('olga')
  await signIn('vik')
  await api('PUT', '/api/keyword', { password: passwords.admin, keyword: KEYWORD })
  await api('POST', '/api/setup/finish')
  const wall = await api('POST', '/api/wall', { name: 'Hallway', days: 365 })
  await api('POST', '/api/auth/wall', { token: wall.token })
  return wall.token
}

/** Leaves a key that an administrator has confirmed as stored. */
export async function storeRecoveryKey() {
  await signIn('admin')
  const { id } = await api('POST', '/api/recovery-key/reveal')
  await api('POST', '/api/recovery-key/confirm', { id })
}

export async function createApiKeys() {
  const grants = [{ tool: 'create_snapshot', targets: [{ cluster: 'lab', kind: 'guest', id: '101' }] }]
  const reader = await api('POST', '/api/keys', { name: 'reader', role: 'viewer', ceiling: 'green' })
  const writer = await api('POST', '/api/keys', {
    name: 'writer',
    role: 'operator',
    ceiling: 'yellow',
    grants,
    days: 30,
  })
  const tainted = await api('POST', '/api/keys', {
    name: 'tainted',
    role: 'operator',
    ceiling: 'yellow',
    grants,
  })
  const scope = { nodes: ['pve1'], tags: ['network'] }
  const scoped = await api('POST', '/api/keys', { name: 'scoped', role: 'viewer', ceiling: 'green', scope })
  const status = await api('POST', '/api/keys', {
    name: 'homepage',
    role: 'viewer',
    ceiling: 'green',
    days: 90,
  })
  const revoked = await api('POST', '/api/keys', { name: 'revoked', role: 'viewer', ceiling: 'green' })
  await api('DELETE', `/api/keys/${revoked.key.id}`)
  await api('PUT', `/api/keys/${reader.key.id}/file-consent`, { always: true })
  return {
    reader: reader.secret,
    writer: writer.secret,
    tainted: tainted.secret,
    scoped: scoped.secret,
    status: status.secret,
    revoked: revoked.secret,
  }
}

/** Leaves a provider with a client secret, and an account that is linked to it. */
export async function configureSingleSignOn() {
  const clientSecret = secret('sso')
  const settings = {
    enabled: true,
    name: 'Fixture ID',
    issuer: ISSUER,
    clientId: SSO_CLIENT,
    scopes: 'openid profile groups',
    groupsClaim: 'groups',
    sessionHours: 9,
    mappings: [
      { group: 'admins', role: 'admin' },
      { group: 'lab-viewers', role: 'viewer', scope: { clusters: ['lab'] } },
    ],
  }
  await api('PUT', '/api/oidc', { settings, clientSecret })
  const started = await request('POST', '/api/auth/oidc/start')
  const { url, state } = await started.json()
  const callback = { state, code: new URL(url).searchParams.get('nonce') }
  await api('POST', '/api/auth/oidc/callback', callback, {
    headers: { cookie: getCookies(started).join('; ') },
  })
  return { issuer: ISSUER, clientId: SSO_CLIENT, clientSecret, claims: SSO_CLAIMS }
}

/** Leaves a self-registered client, and a client with a secret and a grant. Access tokens last one hour. */
export async function createOAuthGrant() {
  const redirectUri = 'http://localhost/callback'
  await api('POST', '/api/oauth/register', { client_name: 'Self-registered', redirect_uris: [redirectUri] })
  const added = await api('POST', '/api/oauth/clients', { name: 'Fixture app', redirectUris: [redirectUri] })
  const client = { client_id: added.client.id, client_secret: added.secret }
  const verifier = secret('code-verifier')
  const query = new URLSearchParams({
    response_type: 'code',
    client_id: client.client_id,
    redirect_uri: redirectUri,
    code_challenge: createHash('sha256').update(verifier).digest('base64url'),
    code_challenge_method: 'S256',
  })
  const rights = { role: 'operator', ceiling: 'yellow', days: 30, scope: { clusters: ['lab'] } }
  const { url } = await api('POST', `/api/oauth/consent?${query}`, rights)
  const code = new URL(url).searchParams.get('code')
  const response = await fetch(`http://${SERVER}/api/oauth/token`, {
    method: 'POST',
    body: new URLSearchParams({ ...client, grant_type: 'authorization_code', code, code_verifier: verifier }),
  })
  const tokens = await response.json()
  if (!response.ok) {
    throw new Error(`The code exchange failed: ${JSON.stringify(tokens)}`)
  }
  const headers = { accept: 'application/json, text/event-stream' }
  await request(
    'POST',
    '/mcp',
    { jsonrpc: '2.0', id: 1, method: 'ping' },
    { as: tokens.access_token, headers },
  )
  return {
    accessToken: tokens.access_token,
    refreshForm: { ...client, grant_type: 'refresh_token', refresh_token: tokens.refresh_token },
  }
}
