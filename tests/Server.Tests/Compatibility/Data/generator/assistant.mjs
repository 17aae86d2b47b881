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
    untried: true,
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
  return { path: '/api/chat', body: { ...question, sessionId }, sends: [secret('model'), alias] }
}
