import { LLMock } from '@copilotkit/aimock'

export const MOCK_API_KEY = 'sk-e2e-not-a-secret'
/** Nothing listens on this port. */
export const UNREACHABLE_URL = 'http://127.0.0.1:9'

/** A third-party mock of the Anthropic and OpenAI APIs, on loopback. */
export async function startMockLlm(): Promise<LLMock> {
  const models = new LLMock({ port: 0, auth: { apiKeys: [MOCK_API_KEY] } })
  await models.start()
  return models
}

/** The mock answers a background request with 404, after which the chat would skip that model for a while. */
export const withoutBackgroundRequests = {
  Jarvis__Investigation__Automatic: 'false',
  Jarvis__Memory__SummariseByModel: 'false',
  Jarvis__Monitoring__SummariseByModel: 'false',
}

export const claudeSettings = (url: string, key = MOCK_API_KEY): Record<string, string> => ({
  Jarvis__Agent__Claude__BaseUrl: url,
  Jarvis__Agent__Claude__KeyVariable: 'JARVIS_E2E_KEY',
  Jarvis__Agent__Claude__AllowBackground: 'true',
  JARVIS_E2E_KEY: key,
  Jarvis__Agent__Attempts: '1',
})

export const qwenSettings = (url: string): Record<string, string> => ({
  Jarvis__Agent__OpenAiCompatible__0__Name: 'Qwen',
  Jarvis__Agent__OpenAiCompatible__0__Endpoint: `${url}/v1`,
  Jarvis__Agent__OpenAiCompatible__0__Model: 'qwen2.5',
  Jarvis__Agent__OpenAiCompatible__0__KeyVariable: 'JARVIS_E2E_QWEN',
  JARVIS_E2E_QWEN: MOCK_API_KEY,
})
