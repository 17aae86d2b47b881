// A real OpenID Connect provider on loopback, for the server and browser tests: node oidcProvider.mjs PORT
// POST /control merges its JSON body into `state`.
import { generateKeyPairSync, randomUUID, sign } from 'node:crypto'
import { createServer } from 'node:http'
import { json } from 'node:stream/consumers'
import Provider from 'oidc-provider'

const port = Number(process.argv[2])
const issuer = `http://127.0.0.1:${port}`

function createKey() {
  return { kid: randomUUID(), privateKey: generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey }
}

const state = {
  redirectUri: `${issuer}/unset`,
  /** The user whom the sign-in page signs in. */
  subject: 'subject-1',
  userName: 'alice',
  groups: ['admins'],
  /** Otherwise the name and groups are available only from the UserInfo endpoint. */
  claimsInIdToken: true,
  /** Claims that replace those of the ID token, which is then signed again. */
  overrideClaims: null,
  signWithRetiredKey: false,
  down: false,
}
let key = createKey()
let retiredKey = null
let provider = createProvider()

function rewriteIdToken(token) {
  const encode = (value) => Buffer.from(JSON.stringify(value)).toString('base64url')
  const claims = JSON.parse(Buffer.from(token.split('.')[1], 'base64url'))
  const { kid, privateKey } = state.signWithRetiredKey ? retiredKey : key
  const content = `${encode({ alg: 'RS256', kid })}.${encode({ ...claims, ...state.overrideClaims })}`
  return `${content}.${sign('sha256', Buffer.from(content), privateKey).toString('base64url')}`
}

function createProvider() {
  const created = new Provider(issuer, {
    clients: [
      { client_id: 'jarvis', client_secret: 'a client+secret/for:tests', redirect_uris: [state.redirectUri] },
    ],
    jwks: { keys: [{ ...key.privateKey.export({ format: 'jwk' }), kid: key.kid }] },
    cookies: { keys: ['a cookie key for tests'] },
    claims: { openid: ['sub'], profile: ['preferred_username', 'groups'] },
    conformIdTokenClaims: !state.claimsInIdToken,
    pkce: { required: () => true },
    features: { devInteractions: { enabled: false } },
    findAccount: (_, sub) => ({
      accountId: sub,
      claims: () => ({ sub, preferred_username: state.userName, groups: state.groups }),
    }),
    // Skips the consent page.
    async loadExistingGrant({ oidc }) {
      const grant = new oidc.provider.Grant({
        clientId: oidc.client.clientId,
        accountId: oidc.session.accountId,
      })
      grant.addOIDCScope('openid profile')
      await grant.save()
      return grant
    },
  })
  created.use(async (context, next) => {
    await next()
    if (context.body?.id_token && (state.overrideClaims || state.signWithRetiredKey)) {
      context.body.id_token = rewriteIdToken(context.body.id_token)
    }
  })
  return created
}

async function handle(request, response) {
  if (request.url === '/control') {
    const { rotateKey, ...change } = await json(request)
    Object.assign(state, change)
    if (rotateKey) {
      retiredKey = key
      key = createKey()
    }
    if (rotateKey || 'redirectUri' in change || 'claimsInIdToken' in change) {
      provider = createProvider()
    }
    response.end()
  } else if (state.down) {
    request.socket.destroy()
  } else if (!request.url.startsWith('/interaction/')) {
    await provider.callback()(request, response)
  } else if (request.method === 'POST') {
    await provider.interactionFinished(request, response, { login: { accountId: state.subject } })
  } else {
    response.setHeader('content-type', 'text/html')
    response.end('<!doctype html><title>Provider</title><form method="post"><button>Log in</button></form>')
  }
}

createServer((request, response) => {
  handle(request, response).catch((error) => response.writeHead(500).end(String(error)))
}).listen(port, '127.0.0.1', () => process.stdout.write('listening\n'))
