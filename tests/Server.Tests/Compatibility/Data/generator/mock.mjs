// Stands in for model and identity providers, speech and search servers, Home Assistant, Frigate and all channels.
import { generateKeyPairSync, sign } from 'node:crypto'
import http from 'node:http'
import { now } from './clock.mjs'
import { HOST, MOCK, MOCK_PORT } from './settings.mjs'
import { answerAsTelegram } from './telegram.mjs'

export const ISSUER = `${MOCK}/sso`
export const SSO_CLIENT = 'jarvis'
export const SSO_CLAIMS = { sub: 'subject-1', preferred_username: 'sam', groups: ['lab-viewers', 'staff'] }

const signingKey = generateKeyPairSync('rsa', { modulusLength: 2048 })

const report = {
  cause: 'The process of the guest ended.',
  confidence: 'medium',
  claims: [{ text: 'The guest is stopped.', source: 'S1', quote: 'A line that the source does not have' }],
  next_step: 'Start the guest.',
  fixes: [{ tool: 'start_vm', arguments: { guest: 102 } }],
}

/** The authorization code is the nonce, so the provider needs no sign-in page. */
function createIdToken(nonce) {
  const iat = Date.parse(now()) / 1000
  const claims = { ...SSO_CLAIMS, iss: ISSUER, aud: SSO_CLIENT, nonce, iat, exp: iat + 600 }
  const encode = (value) => Buffer.from(JSON.stringify(value)).toString('base64url')
  const content = `${encode({ alg: 'RS256', kid: '1' })}.${encode(claims)}`
  return `${content}.${sign('sha256', Buffer.from(content), signingKey.privateKey).toString('base64url')}`
}

const jsonRoutes = {
  '/notify/': () => ({ error: null }),
  '/search': () => ({
    web: { results: [{ title: 'Proxmox', url: 'https://example.com/', description: 'VE' }] },
  }),
  '/v1/audio/transcriptions': () => ({ text: 'Hello' }),
  '/api/config': () => ({ version: '2026.5.0', location_name: 'Fixture' }),
  '/sso/.well-known/openid-configuration': () => ({
    issuer: ISSUER,
    authorization_endpoint: `${ISSUER}/authorize`,
    token_endpoint: `${ISSUER}/token`,
    jwks_uri: `${ISSUER}/keys`,
  }),
  '/sso/keys': () => ({
    keys: [{ ...signingKey.publicKey.export({ format: 'jwk' }), kid: '1', use: 'sig' }],
  }),
  '/sso/token': (body) => ({
    access_token: 'unused',
    id_token: createIdToken(new URLSearchParams(body).get('code')),
  }),
}

function answerAsModel(body, response) {
  const content = body.includes('JSON report') ? JSON.stringify(report) : 'Fans hum all night – grüße 🌙'
  const usage = { prompt_tokens: 1200, completion_tokens: 34 }
  if (!JSON.parse(body).stream) {
    const choice = { index: 0, message: { role: 'assistant', content }, finish_reason: 'stop' }
    response.setHeader('content-type', 'application/json')
    response.end(JSON.stringify({ id: '1', created: 0, choices: [choice], usage }))
    return
  }
  const chunks = [
    { choices: [{ index: 0, delta: { role: 'assistant', content } }] },
    { choices: [{ index: 0, delta: {}, finish_reason: 'stop' }] },
    { choices: [], usage },
  ]
  response.setHeader('content-type', 'text/event-stream')
  response.end(`${chunks.map((chunk) => `data: ${JSON.stringify(chunk)}\n\n`).join('')}data: [DONE]\n\n`)
}

/** Returns the list to which the body of each request is added. */
export function startMock() {
  const received = []
  http
    .createServer(async (incoming, response) => {
      const body = Buffer.concat(await incoming.toArray()).toString()
      received.push(body)
      if (incoming.url === '/v1/chat/completions') {
        answerAsModel(body, response)
      } else if (incoming.url.startsWith('/v1/text-to-speech/')) {
        response.end(Buffer.alloc(4800))
      } else if (incoming.url.startsWith('/bot')) {
        const result = await answerAsTelegram(incoming.url.split('/').at(-1), JSON.parse(body || '{}'))
        response.setHeader('content-type', 'application/json')
        response.end(JSON.stringify({ ok: true, result }))
      } else {
        response.setHeader('content-type', 'application/json')
        response.end(JSON.stringify(jsonRoutes[incoming.url.split('?')[0]]?.(body) ?? {}))
      }
    })
    .listen(MOCK_PORT, HOST)
  return received
}
