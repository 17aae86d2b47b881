import { createECDH } from 'node:crypto'
import { api, get, tool } from './api.mjs'
import { now } from './clock.mjs'
import { HOST, MOCK, MQTT, SERVER, SMTP_PORT, secret } from './settings.mjs'

/** Returns each channel's id with a stored secret that a test message must carry. */
export async function configureNotifications() {
  const channels = {
    webhook: { url: `${MOCK}/${secret('webhook')}`, key: secret('signing') },
    ntfy: { url: MOCK, topic: 'fixture', token: secret('ntfy') },
    gotify: { url: MOCK, token: secret('gotify') },
    apprise: { url: MOCK, service: `pover://user@${secret('apprise')}` },
    slack: { url: `${MOCK}/${secret('slack')}` },
    discord: { url: `${MOCK}/${secret('discord')}` },
    telegram: { server: MOCK, chat: '42', token: `12345678:${secret('telegram')}` },
    push: {
      endpoint: `${MOCK}/${secret('push')}`,
      p256dh: createECDH('prime256v1').generateKeys('base64url'),
      auth: Buffer.alloc(16, 7).toString('base64url'),
    },
    mqtt: { url: MQTT, topic: 'fixture', user: 'jarvis', password: secret('mqtt') },
    email: {
      host: HOST,
      port: `${SMTP_PORT}`,
      security: 'none',
      user: 'jarvis',
      password: secret('email'),
      from: 'jarvis@example.com',
      to: 'admin@example.com',
    },
  }
  for (const [kind, values] of Object.entries(channels)) {
    await api('POST', '/api/notifications/channels', { kind, name: `My ${kind}`, values })
  }
  const stored = (await get('/api/notifications')).channels
  await api('PUT', '/api/notifications/settings', {
    address: `http://${SERVER}`,
    timeZone: 'UTC',
    groupSeconds: 0,
    reminderHours: 6,
    digestAt: '07:30:00',
    heartbeatMinutes: 9,
    routes: [
      {
        name: 'Phone',
        atLeast: 'warning',
        clusters: ['lab'],
        channels: [stored.find(({ kind }) => kind === 'telegram').id],
      },
      {
        name: 'On call',
        atLeast: 'info',
        visitors: false,
        clusters: ['lab'],
        firstOnly: true,
        channels: [stored.find(({ kind }) => kind === 'webhook').id],
        quietFrom: '02:00:00',
        quietTo: '06:00:00',
      },
    ],
  })
  await api('PUT', '/api/notifications/heartbeat', { address: `${MOCK}/${secret('heartbeat')}` })
  await tool('set_reminder', { text: 'Replace the UPS battery', at: now(48) })
  await tool('set_reminder', { text: 'Order new disks', at: now(72) }, { as: 'olga' })
  return stored.map(({ id, kind }) => ({
    path: `/api/notifications/channels/${id}/test`,
    sends: [secret(kind)],
  }))
}
