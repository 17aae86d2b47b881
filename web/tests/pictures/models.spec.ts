import type { LLMock } from '@copilotkit/aimock'
import { expect, type Page, test } from '@playwright/test'
import { MOCK_API_KEY, UNREACHABLE_URL, startMockLlm } from '../support/models.ts'
import { liveIndicator, signIn } from '../support/pageHelpers.ts'
import { sendApiRequest } from '../support/send.ts'
import { Server, Simulator } from '../support/stack.ts'
import { shoot, wear } from './shoot.ts'

test.describe.configure({ timeout: 300_000 })

let lab: Simulator
let models: LLMock
let server: Server

test.beforeAll(async () => {
  ;[lab, models] = await Promise.all([Simulator.start('--scenario', 'homelab'), startMockLlm()])
  models.onMessage('word OK', { content: 'OK' }).onMessage('tale', {
    content: 'Once upon a time. '.repeat(40),
    usage: { input_tokens: 60_000, output_tokens: 2_400 },
  })
  server = await Server.start([{ key: 'home', name: 'Home lab', simulator: lab }], {
    Jarvis__Agent__Claude__BaseUrl: models.url,
    Jarvis__Agent__Claude__KeyVariable: '',
    Jarvis__Agent__OpenAiCompatible__0__Name: 'Attic',
    Jarvis__Agent__OpenAiCompatible__0__Endpoint: `${UNREACHABLE_URL}/v1`,
    Jarvis__Agent__OpenAiCompatible__0__Model: 'qwen2.5:14b',
    Jarvis__Agent__Attempts: '1',
  })
})

test.afterAll(async () => {
  await server?.stop()
  await models?.stop()
  await lab?.stop()
})

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).click()

test('models, what they may cost and what they did', async ({ page }) => {
  await signIn(page, server.url, '/spend')
  await expect(page.getByText('Nothing was spent')).toBeVisible()
  await shoot(page, 'spend-nothing')
  await page.goto(`${server.url}/settings/models`)
  await press(page, 'Test Attic')
  await expect(page.getByRole('alert')).toBeVisible()
  await shoot(page, 'settings-models')
  await press(page, 'Add a model of your own')
  await page.getByLabel('It costs nothing').uncheck()
  await shoot(page, 'settings-models-own')
  await press(page, 'Cancel')
  await press(page, 'Add Claude')
  await page.getByLabel('API key').fill('sk-wrong')
  await press(page, 'Add it')
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('rejected the API key')
  await shoot(page, 'settings-models-refused')
  await page.getByLabel('API key').fill(MOCK_API_KEY)
  await press(page, 'Add it')
  await press(page, 'Test Claude')
  await expect(page.getByText(/It answered in/)).toBeVisible()
  await shoot(page, 'settings-models-added')
  await press(page, 'Remove Claude')
  await shoot(page, 'settings-models-remove')
  await press(page, 'Cancel')

  for (const words of [
    'tell me a tale',
    'why does the tale of plex and its slow disks never come to an end?',
    'another tale',
  ]) {
    await sendApiRequest(server, 'POST', '/api/chat', { message: words, provider: 'Claude' })
  }
  await page.goto(`${server.url}/spend`)
  await expect(page.getByRole('link', { name: 'another tale' })).toBeVisible()
  await expect(liveIndicator(page)).toHaveText('Live')
  await shoot(page, 'spend')
  await wear(page, 'light')
  await shoot(page, 'spend-light')
  await wear(page, 'dark')
  const { today } = await server.api<{ today: number }>('/api/spend')
  await sendApiRequest(server, 'PUT', '/api/spend/caps', { dailyUsd: today / 1_000_000 })
  await page.reload()
  await expect(page.getByRole('link', { name: /the cap is reached/ })).toBeVisible()
  await shoot(page, 'spend-over')
  await page.goto(`${server.url}/settings/models`)
  await shoot(page, 'settings-models-over')
})
