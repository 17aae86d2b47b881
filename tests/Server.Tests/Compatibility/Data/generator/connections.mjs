// The speech servers and the search engine.
import { api } from './api.mjs'
import { MOCK, secret } from './settings.mjs'

/** Returns each connection's test, with the stored key that it must send. */
export async function addConnections() {
  const connections = {
    '/api/voice/servers/speech-to-text': { api: 'openAi', model: 'fixture-ears', price: 0.006 },
    '/api/voice/servers/text-to-speech': { api: 'elevenLabs', voice: 'olga', price: 30 },
    '/api/web-search': { engine: 'brave', address: `${MOCK}/search` },
  }
  const outgoing = []
  for (const [url, settings] of Object.entries(connections)) {
    const key = secret(url.split('/').at(-1))
    await api('PUT', url, { address: MOCK, key, ...settings })
    outgoing.push({ path: `${url}/test`, sends: [key] })
  }
  return outgoing
}
