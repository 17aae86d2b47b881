import { cleanup, fireEvent, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import ModelSettings from './ModelSettings.tsx'

const qwen = {
  name: 'Qwen',
  kind: 'openAi',
  provider: 'other',
  configured: true,
  address: 'http://127.0.0.1:1/v1',
  model: 'qwen2.5',
  contextTokens: 8192,
  maxOutputTokens: 1024,
  callsTools: true,
  inputPerMillion: 0,
  outputPerMillion: 0,
  hasKey: false,
  hideNames: false,
  hideNamesByAddress: true,
  hosted: false,
  allowBackground: false,
  readsFiles: true,
  error: null,
}
const claude = {
  ...qwen,
  name: 'Claude',
  kind: 'claude',
  provider: 'anthropic',
  configured: false,
  model: 'claude-sonnet-5-5',
  hasKey: true,
}
const unreported = { contextTokens: null, inputPerMillion: null, outputPerMillion: null, retiresAt: null }
const hostedProvider = (id: string, name: string, models: unknown[]) => ({
  id,
  label: name,
  name,
  kind: id === 'anthropic' ? 'claude' : 'openAi',
  address: `https://${id}.example/v1`,
  keyPage: `https://${id}.example/keys`,
  models,
})
const priced = (id: string) => ({ ...unreported, id, inputPerMillion: 2, outputPerMillion: 10 })
const view = (...models: unknown[]) => ({
  models,
  caps: { dailyUsd: 2, monthlyUsd: 30, dailyFixed: true, monthlyFixed: false },
  providers: [
    hostedProvider('anthropic', 'Claude', [priced('claude-sonnet-5-5')]),
    hostedProvider('openai', 'OpenAI', [priced('gpt-a'), priced('gpt-b')]),
    hostedProvider('openrouter', 'OpenRouter', []),
    { id: 'other', label: 'Other', kind: 'openAi', name: null, address: null, keyPage: null, models: [] },
  ],
})
const clickButton = (name: string | RegExp) => fireEvent.click(screen.getByRole('button', { name }))
const fill = (label: string | RegExp, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } })

beforeEach(() => {
  sessionStorage.clear()
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('a configured model can be tested but not edited, and a failed test shows its error', async () => {
  mockFetch({
    'GET /api/models': { status: 200, body: view(qwen) },
    'POST /api/models/Qwen/test': problemResponse(
      422,
      'MODEL_SILENT',
      'Qwen cannot be reached at 127.0.0.1:1.',
    ),
  })
  renderWithProviders(<ModelSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Test Qwen' }))
  expect((await screen.findByRole('alert')).textContent).toContain('cannot be reached')
  expect(screen.queryByRole('button', { name: 'Edit Qwen' })).toBeNull()
  expect(screen.getByLabelText<HTMLInputElement>('Daily cap (USD)').disabled).toBe(true)
  expect(screen.getByLabelText<HTMLInputElement>('Monthly cap (USD)').disabled).toBe(false)
})

it('a hosted model gets background work and real names only after they are chosen', async () => {
  const hosted = { ...claude, hosted: true, hideNames: true }
  const requests = mockFetch({
    'GET /api/models': { status: 200, body: view(hosted) },
    'PUT /api/models/Claude': { status: 200, body: view(hosted) },
  })
  renderWithProviders(<ModelSettings />)
  await screen.findByText(/No background work/)
  clickButton('Edit Claude')
  const background = await screen.findByLabelText<HTMLInputElement>(/^Allow background work/)
  expect(background.checked).toBe(false)
  expect(screen.getByLabelText<HTMLSelectElement>('Hide names and addresses').value).toBe('outside')

  fireEvent.click(background)
  fill('Hide names and addresses', 'never')
  clickButton('Save')

  await vi.waitFor(() =>
    expect(requests.find(({ method }) => method === 'PUT')?.body).toMatchObject({
      allowBackground: true,
      hideNames: false,
    }),
  )
})

it('reports a rejected key and saves the model only after confirmation', async () => {
  const requests = mockFetch({
    'GET /api/models': [
      { status: 200, body: view() },
      { status: 200, body: view(claude) },
    ],
    'POST /api/models': [
      problemResponse(422, 'MODEL_SILENT', 'Claude refused the key (HTTP 401).'),
      { status: 200, body: view(claude) },
    ],
  })
  renderWithProviders(<ModelSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Add model…' }))
  fill('API key', ' sk-ant-1 ')
  clickButton('Add model')
  expect((await screen.findByRole('alert')).textContent).toContain('refused the key')
  expect(screen.getByLabelText<HTMLInputElement>('API key').value).toBe(' sk-ant-1 ')
  fireEvent.click(screen.getByRole('checkbox', { name: /Save even though/ }))
  clickButton('Add model')
  expect(await screen.findByRole('button', { name: 'Edit Claude' })).toBeTruthy()
  const sent = requests.filter(({ method }) => method === 'POST').map(({ body }) => body)
  const model = { kind: 'claude', provider: 'anthropic', model: 'claude-sonnet-5-5', key: 'sk-ant-1' }
  expect(sent).toEqual([model, { ...model, skipTest: true }])
})

it('sends the context window and prices of an OpenAI-compatible model', async () => {
  const requests = mockFetch({
    'GET /api/models': { status: 200, body: view() },
    'POST /api/models': { status: 200, body: view(qwen) },
  })
  renderWithProviders(<ModelSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Add model…' }))
  fill('Provider', 'other')
  fill('Name', 'Hosted')
  fill('Address', 'https://llm.example/v1')
  fill('Model ID', 'big')
  fill('Context window (tokens)', '32768')
  fill('Input price (USD per million tokens)', '0.5')
  fill('Output price (USD per million tokens)', '1.5')
  clickButton('Add model')
  await vi.waitFor(() => expect(screen.queryByLabelText('Address')).toBeNull())
  expect(requests.find(({ method }) => method === 'POST')?.body).toEqual({
    kind: 'openAi',
    provider: 'other',
    name: 'Hosted',
    address: 'https://llm.example/v1',
    model: 'big',
    contextTokens: 32_768,
    inputPerMillion: 0.5,
    outputPerMillion: 1.5,
  })
})

it('a hosted provider needs only a key and a model, and gets no key of another provider', async () => {
  const first = { ...qwen, name: 'OpenAI', provider: 'openai' }
  const requests = mockFetch({
    'GET /api/models': { status: 200, body: view(first) },
    'POST /api/models': { status: 200, body: view(first) },
  })
  renderWithProviders(<ModelSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Add model…' }))
  fill('API key', 'sk-ant-1')
  fill('Provider', 'openai')
  expect(screen.getByLabelText<HTMLInputElement>('API key').value).toBe('')
  fill('API key', 'sk-1')
  fill('Model', 'gpt-b')
  clickButton('Add model')
  await vi.waitFor(() => expect(screen.queryByLabelText('API key')).toBeNull())
  expect(requests.find(({ method }) => method === 'POST')?.body).toEqual({
    kind: 'openAi',
    provider: 'openai',
    name: 'OpenAI 2',
    address: 'https://openai.example/v1',
    key: 'sk-1',
    model: 'gpt-b',
  })
})

it('another listed model does not keep the prices and sizes of the previous one', async () => {
  const saved = { ...qwen, provider: 'openrouter', configured: false, hasKey: true, hasCustomPrice: true }
  const requests = mockFetch({
    'GET /api/models': { status: 200, body: view({ ...saved, inputPerMillion: 1, outputPerMillion: 4 }) },
    'POST /api/models/available': { status: 200, body: { models: [priced('big')] } },
    'PUT /api/models/Qwen': { status: 200, body: view(saved) },
  })
  renderWithProviders(<ModelSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Edit Qwen' }))
  expect(screen.getByLabelText<HTMLInputElement>('Input price (USD per million tokens)').value).toBe('1')
  clickButton('List models')
  fireEvent.change(await screen.findByLabelText('Model'), { target: { value: 'big' } })
  fireEvent.click(screen.getByLabelText(/^Allow thinking/))
  clickButton('Save')
  await vi.waitFor(() => expect(screen.queryByLabelText('API key')).toBeNull())
  expect(requests.find(({ method }) => method === 'PUT')?.body).toEqual({
    kind: 'openAi',
    provider: 'openrouter',
    name: 'Qwen',
    address: qwen.address,
    model: 'big',
    thinking: 'off',
  })
})

it('a Claude model without a known price is saved with a token cap instead', async () => {
  const requests = mockFetch({
    'GET /api/models': { status: 200, body: view() },
    'POST /api/models/available': { status: 200, body: { models: [{ ...unreported, id: 'claude-9' }] } },
    'POST /api/models': { status: 200, body: view(claude) },
  })
  renderWithProviders(<ModelSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Add model…' }))
  fill('API key', 'sk-ant-1')
  clickButton('List models')
  await screen.findByRole('option', { name: 'claude-9' })
  fill('Model', 'claude-9')
  expect(screen.getByText(/a daily token cap limits this model/)).toBeTruthy()
  fill('Workspace ID', 'wrkspc_1')
  fill('Daily token cap', '500000')
  clickButton('Add model')
  await vi.waitFor(() => expect(screen.queryByLabelText('API key')).toBeNull())
  expect(requests.filter(({ method }) => method === 'POST')[1]?.body).toEqual({
    kind: 'claude',
    provider: 'anthropic',
    workspaceId: 'wrkspc_1',
    model: 'claude-9',
    key: 'sk-ant-1',
    dailyTokens: 500_000,
  })
})

it.each([
  ['http://127.0.0.1:1/v2', 'Leave empty to keep the saved key.'],
  ['http://127.0.0.1:2/v1', 'The saved key belongs to another address.'],
])('says whether the saved key is kept for %s', async (address, hint) => {
  const models = view({ ...qwen, configured: false, hasKey: true, version: 3 })
  mockFetch({ 'GET /api/models': { status: 200, body: models } })
  renderWithProviders(<ModelSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Edit Qwen' }))
  fireEvent.change(screen.getByLabelText('Address'), { target: { value: address } })
  expect(screen.getByText(hint)).toBeTruthy()
})

it('keeps the saved key of a model unless the user removes it', async () => {
  const models = view({ ...qwen, configured: false, hasKey: true, version: 3 })
  const requests = mockFetch({
    'GET /api/models': { status: 200, body: models },
    'PUT /api/models/Qwen': { status: 200, body: models },
  })
  renderWithProviders(<ModelSettings />)
  for (const removesKey of [false, true]) {
    fireEvent.click(await screen.findByRole('button', { name: 'Edit Qwen' }))
    if (removesKey) {
      fireEvent.click(screen.getByLabelText('Remove the saved key'))
    }
    clickButton('Save')
    await vi.waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  }
  const [kept, removed] = requests.filter(({ method }) => method === 'PUT')
  expect(kept?.body).not.toHaveProperty('key')
  expect(removed).toMatchObject({ ifMatch: '"3"', body: { key: '' } })
})
