// Third-party receivers for the server’s notifications: `node receivers.mjs KIND PORT [KEY CERTIFICATE]`.
// The first output line has the port. Each further line is a received message.
import { createECDH, createPublicKey, randomBytes, verify } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import ece from 'http_ece'
import { simpleParser } from 'mailparser'
import { SMTPServer } from 'smtp-server'
import { Webhook } from 'standardwebhooks'

const [kind, port = '0', key, certificate] = process.argv.slice(2)
const print = (value) => process.stdout.write(`${JSON.stringify(value)}\n`)
const listen = (server, details = {}) =>
  server.listen(Number(port), '127.0.0.1', () =>
    print({ port: (server.server ?? server).address().port, ...details }),
  )

/** Starts an HTTP server that prints the result of `parse` for each request. */
const receive = (parse, details) =>
  listen(
    createServer(async (request, response) => {
      const parts = []
      for await (const part of request) {
        parts.push(part)
      }
      try {
        print(parse(request.headers, Buffer.concat(parts)))
        response.writeHead(201).end()
      } catch (error) {
        response.writeHead(400).end(String(error))
      }
    }),
    details,
  )

/** Accepts the user `jarvis` with the password `secret`. Rejects nobody@… and delays slow@… by 35 s. */
const mail = (secure) =>
  listen(
    new SMTPServer({
      secure,
      hideSTARTTLS: !key,
      allowInsecureAuth: !key,
      ...(key && { key: readFileSync(key), cert: readFileSync(certificate) }),
      onAuth: ({ username, password }, _, done) =>
        username === 'jarvis' && password === 'secret'
          ? done(null, { user: username })
          : done(new Error('Authentication credentials invalid')),
      onRcptTo: ({ address }, _, done) =>
        address.startsWith('nobody@')
          ? done(Object.assign(new Error('No such user here'), { responseCode: 550 }))
          : done(),
      onData: async (stream, session, done) => {
        const { subject, text, html, from, messageId, inReplyTo, headerLines } = await simpleParser(stream)
        const to = session.envelope.rcptTo.map(({ address }) => address)
        const headers = headerLines.map(({ key }) => key)
        print({ subject, text, html, from: from?.text, to, messageId, inReplyTo, headers })
        setTimeout(done, to.some((address) => address.startsWith('slow@')) ? 35_000 : 0)
      },
    }),
  )

const kinds = {
  smtp: () => mail(false),
  smtps: () => mail(true),

  /** Acts as both the push service and the browser: verifies the sender and decrypts the message. */
  push: () => {
    const browser = createECDH('prime256v1')
    const p256dh = browser.generateKeys('base64url')
    const auth = randomBytes(16)
    receive(
      (headers, body) => {
        if (body.length > 4096) {
          throw new Error('payload too large')
        }
        const [, token, key] = /^vapid t=([^,]+), ?k=(.+)$/.exec(headers.authorization)
        const [head, claims, signature] = token.split('.')
        const point = Buffer.from(key, 'base64url')
        const jwk = {
          kty: 'EC',
          crv: 'P-256',
          x: point.subarray(1, 33).toString('base64url'),
          y: point.subarray(33).toString('base64url'),
        }
        const sender = { key: createPublicKey({ key: jwk, format: 'jwk' }), dsaEncoding: 'ieee-p1363' }
        const signed = Buffer.from(`${head}.${claims}`)
        if (!verify('sha256', signed, sender, Buffer.from(signature, 'base64url'))) {
          throw new Error('not signed')
        }
        const text = ece.decrypt(body, { version: 'aes128gcm', privateKey: browser, authSecret: auth })
        const { ttl, urgency, topic } = headers
        const { aud, sub } = JSON.parse(Buffer.from(claims, 'base64url').toString())
        return { message: JSON.parse(text.toString()), ttl, urgency, topic, key, aud, sub }
      },
      { p256dh, auth: auth.toString('base64url') },
    )
  },

  /** Accepts only messages that are signed with its key. */
  webhook: () => {
    const key = randomBytes(24).toString('base64')
    receive(
      (headers, body) => ({ id: headers['webhook-id'], message: new Webhook(key).verify(body, headers) }),
      {
        key: `whsec_${key}`,
      },
    )
  },
}

kinds[kind]()
