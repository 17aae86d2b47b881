import { cleanup, fireEvent, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import ModelSettings from './ModelSettings.tsx'

const qwen = {
  name: 'Qwen',
  kind: 'openAi',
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
  error: null,
}
const claude = {
  ...qwen,
  name: 'Claude',
  kind: 'claude',
  configured: false,
  model: 'claude-sonnet-5-5',
  hasKey: true,
}
const view = (...models: unknown[]) => ({
  models,
  caps: { dailyUsd: 2, monthlyUsd: 30, dailyFixed: true, monthlyFixed: false },
  known: [{ id: 'claude-sonnet-5-5', inputPerMillion: 2, outputPerMillion: 10 }],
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
  fireEvent.click(await screen.findByRole('button', { name: 'Add Claude' }))
  fill('API key', ' sk-ant-1 ')
  clickButton('Add model')
  expect((await screen.findByRole('alert')).textContent).toContain('refused the key')
  expect(screen.getByLabelText<HTMLInputElement>('API key').value).toBe(' sk-ant-1 ')
  fireEvent.click(screen.getByRole('checkbox', { name: /Save even though/ }))
  clickButton('Add model')
  expect(await screen.findByRole('button', { name: 'Edit Claude' })).toBeTruthy()
  const sent = requests.filter(({ method }) => method === 'POST').map(({ body }) => body)
  const model = { kind: 'claude', model: 'claude-sonnet-5-5', key: 'sk-ant-1' }
  expect(sent).toEqual([model, { ...model, skipTest: true }])
})

it('sends the context window and prices of an OpenAI-compatible model', async () => {
  const requests = mockFetch({
    'GET /api/models': { status: 200, body: view() },
    'POST /api/models': { status: 200, body: view(qwen) },
  })
  renderWithProviders(<ModelSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Add OpenAI-compatible model' }))
  fill('Name', 'Hosted')
  fill('Address', 'https://llm.example/v1')
  fill('Model', 'big')
  fill('Context window (tokens)', '32768')
  fireEvent.click(screen.getByRole('checkbox', { name: /Free to use/ }))
  fill('Input price (USD per million tokens)', '0.5')
  fill('Output price (USD per million tokens)', '1.5')
  clickButton('Add model')
  await vi.waitFor(() => expect(screen.queryByLabelText('Address')).toBeNull())
  expect(requests.find(({ method }) => method === 'POST')?.body).toEqual({
    kind: 'openAi',
    name: 'Hosted',
    address: 'https://llm.example/v1',
    model: 'big',
    callsTools: true,
    contextTokens: 32_768,
    maxOutputTokens: 4_096,
    inputPerMillion: 0.5,
    outputPerMillion: 1.5,
  })
})

const unreported = { contextTokens: null, inputPerMillion: null, outputPerMillion: null, retiresAt: null }

it('choosing a listed model fills in its context and prices', async () => {
  const big = { ...unreported, id: 'big', contextTokens: 65_536, inputPerMillion: 1, outputPerMillion: 4 }
  const requests = mockFetch({
    'GET /api/models': { status: 200, body: view() },
    'POST /api/models/available': { status: 200, body: { models: [big] } },
    'POST /api/models': { status: 200, body: view(qwen) },
  })
  renderWithProviders(<ModelSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Add OpenAI-compatible model' }))
  fill('Name', 'Hosted')
  fill('Address', 'https://llm.example/v1')
  clickButton('List models')
  fireEvent.change(await screen.findByLabelText('Available models'), { target: { value: 'big' } })
  fireEvent.click(screen.getByRole('checkbox', { name: /Allow thinking/ }))
  clickButton('Add model')
  await vi.waitFor(() => expect(screen.queryByLabelText('Address')).toBeNull())
  expect(requests.filter(({ method }) => method === 'POST').map(({ body }) => body)).toMatchObject([
    { kind: 'openAi', address: 'https://llm.example/v1' },
    { model: 'big', contextTokens: 65_536, inputPerMillion: 1, outputPerMillion: 4, thinking: 'off' },
  ])
})

it('a Claude model without a known price is saved with a token cap instead', async () => {
  const requests = mockFetch({
    'GET /api/models': { status: 200, body: view() },
    'POST /api/models/available': { status: 200, body: { models: [{ ...unreported, id: 'claude-9' }] } },
    'POST /api/models': { status: 200, body: view(claude) },
  })
  renderWithProviders(<ModelSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Add Claude' }))
  fill('API key', 'sk-ant-1')
  clickButton('List models')
  await screen.findByRole('option', { name: 'claude-9' })
  fill('Model', 'claude-9')
  expect(screen.getByLabelText<HTMLInputElement>('Input price (USD per million tokens)').required).toBe(true)
  fill('Daily token cap', '500000')
  clickButton('Add model')
  await vi.waitFor(() => expect(screen.queryByLabelText('API key')).toBeNull())
  expect(requests.filter(({ method }) => method === 'POST')[1]?.body).toEqual({
    kind: 'claude',
    model: 'claude-9',
    key: 'sk-ant-1',
    dailyTokens: 500_000,
  })
})
