import { api, get, tool } from './api.mjs'
import { until } from './clock.mjs'
import { MOCK, MQTT, secret } from './settings.mjs'

/** Presence and a camera picture come from the demo's smart home; the connections then move to the mock. */
export async function createSmartHomeData() {
  await until('presence', async () => (await get('/api/home/presence')).length > 0)
  const camera = await until('a camera', async () => (await get('/api/cameras')).cameras[0])
  const snapshot = await tool('get_camera_snapshot', { camera: camera.name })
  await api('PUT', '/api/home/connection', { address: MOCK, token: secret('home') })
  await api('PUT', '/api/home/settings', {
    entities: [{ id: 'light.desk', name: 'Desk lamp' }],
    leastTemperature: 12,
    mostTemperature: 24,
    domains: ['light'],
    presence: { on: true, keepDays: 45, people: [{ name: 'Olga', entity: 'person.olga', face: 'olga' }] },
  })
  await api('PUT', '/api/cameras/settings/nvr', {
    address: MOCK,
    user: 'jarvis',
    password: secret('frigate'),
    skipTest: true,
    broker: {
      address: MQTT,
      user: 'jarvis',
      password: secret('broker'),
      topic: 'nvr',
    },
  })
  await api('PUT', '/api/cameras/settings/rules', {
    alerts: false,
    entrances: ['porch'],
    pauseMinutes: 17,
    faces: false,
    cloud: ['yard'],
  })
  return snapshot.result.imageUrl
}
