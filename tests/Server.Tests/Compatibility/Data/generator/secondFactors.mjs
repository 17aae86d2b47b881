// Gives the operator an authenticator app, recovery codes and a passkey.
import { createHash, createHmac, generateKeyPairSync, randomBytes } from 'node:crypto'
import { api, signIn } from './api.mjs'
import { now } from './clock.mjs'
import { passwords, SERVER_PORT } from './settings.mjs'

const user = 'olga'
const password = passwords[user]

/** RFC 6238 with SHA-1, six digits and 30 s steps. */
export function getTotpCode(base32Secret, time) {
  const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'
  const bits = [...base32Secret]
    .map((letter) => alphabet.indexOf(letter).toString(2).padStart(5, '0'))
    .join('')
  const key = Buffer.from(bits.match(/.{8}/g).map((byte) => Number.parseInt(byte, 2)))
  const step = Buffer.alloc(8)
  step.writeBigUInt64BE(BigInt(Math.floor(Date.parse(time) / 30_000)))
  const hash = createHmac('sha1', key).update(step).digest()
  const number = hash.readUInt32BE(hash[19] & 0xf) & 0x7fffffff
  return `${number % 1_000_000}`.padStart(6, '0')
}

/** The CBOR attestation object of an ES256 credential, without an attestation statement. */
function createAttestation(host, id, publicKey) {
  const { x, y } = publicKey.export({ format: 'jwk' })
  const hex = (text) => Buffer.from(text, 'hex')
  const text = (value) => Buffer.from([0x60 + value.length, ...Buffer.from(value)])
  const authenticatorData = Buffer.concat([
    createHash('sha256').update(host).digest(),
    hex('4500000000'), // User present and verified, credential included; sign count 0
    Buffer.alloc(16),
    Buffer.from([0, id.length, ...id]),
    hex('a5010203262001215820'), // COSE key: { kty: EC2, alg: ES256, crv: P-256, x, y }
    Buffer.from(x, 'base64url'),
    hex('225820'),
    Buffer.from(y, 'base64url'),
  ])
  return Buffer.concat([
    ...[hex('a3'), text('fmt'), text('none'), text('attStmt'), hex('a0'), text('authData')],
    Buffer.from([0x58, authenticatorData.length, ...authenticatorData]),
  ])
}

async function addPasskey() {
  // Passkeys need a host name.
  const host = 'localhost'
  const origin = `http://${host}:${SERVER_PORT}`
  const options = { as: user, origin, headers: { origin } }
  const { challengeId, optionsJson } = await api(
    'POST',
    '/api/auth/factors/passkeys/setup',
    { password },
    options,
  )
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const id = randomBytes(16)
  const clientData = { type: 'webauthn.create', challenge: JSON.parse(optionsJson).challenge, origin }
  const credential = JSON.stringify({
    id: id.toString('base64url'),
    type: 'public-key',
    clientExtensionResults: {},
    response: {
      clientDataJSON: Buffer.from(JSON.stringify(clientData)).toString('base64url'),
      attestationObject: createAttestation(host, id, publicKey).toString('base64url'),
      transports: ['usb'],
    },
  })
  const passkey = { challengeId, credential }
  await api('POST', '/api/auth/factors/passkeys', { name: 'Security key', passkey }, options)
  const pkcs8 = privateKey.export({ format: 'der', type: 'pkcs8' })
  return { host, id: id.toString('base64'), privateKey: pkcs8.toString('base64') }
}

export async function addSecondFactors() {
  const { challengeId, secret } = await api(
    'POST',
    '/api/auth/factors/totp/setup',
    { password },
    { as: user },
  )
  const confirmation = { challengeId, code: getTotpCode(secret, now()) }
  const { recoveryCodes } = await api('POST', '/api/auth/factors/totp', confirmation, { as: user })
  const passkey = await addPasskey()
  const [usedRecoveryCode, recoveryCode] = recoveryCodes
  await signIn(user, usedRecoveryCode)
  await api('PUT', '/api/auth/factor-policy', {
    requiredRoles: ['operator'],
    operatorPasskeyApproval: true,
    password: passwords.admin,
  })
  return { user, totpSecret: secret, usedRecoveryCode, recoveryCode, passkey }
}
