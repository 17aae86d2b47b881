import { api, get, signIn, tool } from './api.mjs'
import { until } from './clock.mjs'
import { MOCK, secret } from './settings.mjs'
import { sendToBot, sentMessages } from './telegram.mjs'

/** Leaves a linked account with a conversation. Its approval ends before the data is saved, and the buttons with it. */
export async function chatInTelegram() {
  await signIn('admin')
  const [{ id: channelId }] = (await get('/api/messenger/settings')).channels
  await api('PUT', '/api/messenger/settings', { enabled: true, channelId, allowRedApprovals: true })
  sendToBot(`/start ${(await api('POST', '/api/messenger/link/code')).code}`)
  await until('the link', async () => (await get('/api/messenger/link')).link)
  sendToBot('force stop vm 104 in lab')
  await until('the buttons', () => sentMessages.some((message) => message.reply_markup))
}

export async function createAssistantData(received) {
  await api('POST', '/api/models', {
    kind: 'openAi',
    name: 'Local',
    address: `${MOCK}/v1`,
    model: 'fixture-7b',
    key: secret('model'),
    contextTokens: 64000,
    maxOutputTokens: 512,
    callsTools: false,
    hideNames: true,
    skipTest: true,
    inputPerMillion: 3,
    outputPerMillion: 15,
  })
  await api('PUT', '/api/spend/caps', { dailyUsd: 4.5, monthlyUsd: 45 })
  const question = { message: 'Write a poem about ((pve3))', provider: 'Local' }
  const { sessionId } = await api('POST', '/api/chat', question)
  await api('PATCH', `/api/chat/sessions/${sessionId}`, { title: 'Poems' })
  const alias = received.map((body) => /\(\(.+?\)\)/.exec(body)?.[0]).find(Boolean)
  await api('POST', '/api/chat', { message: 'list the vms in lab' }, { as: 'olga' })
  await api('POST', '/api/chat', { message: 'remember that the rack key is in the blue drawer' })
  await tool('remember', { text: 'The switch was replaced in May.', tier: 'episodic' })
  await tool('remember', { text: 'Olga prefers short answers.' }, { as: 'olga' })
  await tool('remember', { text: 'The old switch is in the cellar.' })
  const [outdated] = (await get('/api/memory?search=cellar')).items
  await tool('forget', { id: outdated.id })
  return { path: '/api/chat', body: { ...question, sessionId }, sends: [secret('model'), alias] }
}

/**
 * Leaves a provider's preset, a model whose key was removed, and a paid model at a public address, which the generator
 * cannot reach and which may read files.
 */
export async function addUnusedModels() {
  const preset = { kind: 'openAi', provider: 'ollama', address: `${MOCK}/v1`, model: 'fixture-3b' }
  await api('POST', '/api/models', { ...preset, skipTest: true })
  const keyless = { kind: 'openAi', name: 'Keyless', address: `${MOCK}/v1`, model: 'fixture-1b', skipTest: true }
  await api('POST', '/api/models', { ...keyless, key: secret('removed') })
  await api('PUT', '/api/models/Keyless', { ...keyless, key: '' })
  await api('POST', '/api/models', {
    kind: 'openAi',
    name: 'Hosted',
    address: 'https://api.models.example/v1',
    model: 'fixture-large',
    key: secret('hosted'),
    contextTokens: 200000,
    callsTools: true,
    skipTest: true,
    inputPerMillion: 5,
    outputPerMillion: 25,
    cacheReadPerMillion: 0.5,
    dailyTokens: 400000,
    hideNames: false,
    allowBackground: true,
  })
  await api('PUT', '/api/models/Hosted/file-consent', { always: true })
}

/** Leaves conditions and a scheduled report. Returns the request that waits for a guest to start. */
export async function createStandingRequests() {
  const vmid = 105
  const { sessionId } = await api('POST', '/api/chat', { message: `tell me when vm ${vmid} in lab is up` })
  const { items } = await get('/api/standing-requests')
  const { id } = items.find(({ conversationId }) => conversationId === sessionId)
  const memory = {
    cluster: 'lab',
    node: 'pve1',
    condition: 'memory_above',
    percent: 97,
    question: 'list the vms in lab',
  }
  await runTool('set_standing_request', memory, 'olga')
  const report = { question: 'list the nodes in lab', schedule: 'every Sunday', time_zone: 'Europe/Berlin' }
  await runTool('set_scheduled_report', report, 'admin')
  return { id, vmid, conversationId: sessionId }
}

async function runTool(name, args, as) {
  const response = await tool(name, args, { as })
  if (response.outcome !== 'completed') {
    throw new Error(`${name} did not complete: ${JSON.stringify(response)}`)
  }
}
