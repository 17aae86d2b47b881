import type { LLMock } from '@copilotkit/aimock'
import { expect, test } from '@playwright/test'
import { clickButton } from '../support/connect.ts'
import { MOCK_API_KEY, startMockLlm, withoutBackgroundRequests } from '../support/models.ts'
import { checkAccessibility, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'

let models: LLMock

test.beforeAll(async () => {
  models = await startMockLlm()
  models.onMessage('word OK', { content: 'OK', usage: { input_tokens: 10, output_tokens: 1 } })
  models.onMessage('a tale', {
    content: 'Once upon a time there was a node that never slept.',
    usage: { input_tokens: 12_000, output_tokens: 400 },
  })
})

test.afterAll(() => models?.stop())

test('adds a model, answers with it and shows the cost', async ({ page }) => {
  const lab = await Simulator.start('--scenario', 'three-nodes')
  const server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], {
    ...withoutBackgroundRequests,
    Jarvis__Agent__Claude__BaseUrl: models.url,
    Jarvis__Agent__Claude__KeyVariable: '',
  })
  await signIn(page, server.url, '/settings/models')
  await checkAccessibility(page, 'no models')
  await clickButton(page, 'Add model…')
  await page.getByLabel('API key').fill('sk-wrong')
  await clickButton(page, /^Add model$/)
  await expect(page.getByRole('alert')).toContainText('Claude rejected the API key')
  await checkAccessibility(page, 'a rejected API key')
  await page.getByLabel('API key').fill(MOCK_API_KEY)
  await clickButton(page, /^Add model$/)
  await expect(page.getByRole('list', { name: 'Models' })).toContainText('Claude')
  await clickButton(page, 'Test Claude')
  await expect(page.getByText(/Responded in/)).toBeVisible()

  await page.goto(`${server.url}/chat`)
  await page.getByLabel('Message').fill('spin me a tale')
  await page.getByLabel('Message').press('Enter')
  await expect(page.getByRole('log')).toContainText('a node that never slept')
  const spendingLink = page.getByRole('link', { name: /^AI spending today: \$0\.03 of \$2\.00/ })
  await expect(spendingLink).toBeVisible()
  await spendingLink.click()
  await expect(page.getByRole('heading', { name: 'AI spending' })).toBeVisible()
  await checkAccessibility(page, 'spending')
  await page.getByRole('link', { name: 'spin me a tale' }).click()
  await expect(page.getByRole('log')).toContainText('a node that never slept')
  await server.stop()
  await lab.stop()
})

test('adds a self-hosted model with a cap in the wizard', async ({ page }) => {
  const server = await Server.start([], { ...withoutBackgroundRequests, Jarvis__Demo__First: 'three-nodes' })
  await signIn(page, server.url)
  await page.goto(`${server.url}/setup/assistant`)
  await clickButton(page, /^Add a language model/)
  await page.getByLabel('Provider').selectOption('other')
  await page.getByLabel('Name', { exact: true }).fill('Qwen')
  await page.getByLabel('Address', { exact: true }).fill(`${models.url}/v1`)
  await page.getByLabel('Model ID').fill('qwen2.5')
  await page.getByLabel('API key').fill(MOCK_API_KEY)
  await page.getByLabel(/Daily cap/).fill('1.5')
  await checkAccessibility(page, 'the self-hosted model form')
  await clickButton(page, /^Add model$/)
  await expect(page.getByRole('heading', { name: 'Approval passphrase' })).toBeVisible()
  const saved = await server.api<{ models: { name: string }[]; caps: { dailyUsd: number } }>('/api/models')
  expect([saved.models.map(({ name }) => name), saved.caps.dailyUsd]).toEqual([['Qwen'], 1.5])
  await server.stop()
})
