import type {
  IntegrationTestResult,
  SpeechServerRequest,
  SpeechServersView,
} from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'

export type SpeechServerKind = 'speech-to-text' | 'text-to-speech'

/** These requests wait for the speech server, which may try several request forms. */
const timeoutMs = 75_000

export const getSpeechServers = (): Promise<SpeechServersView> => api.get('/api/voice/servers')

export const saveSpeechServer = (
  kind: SpeechServerKind,
  body: SpeechServerRequest,
): Promise<SpeechServersView> => api.put(`/api/voice/servers/${kind}`, { body, timeoutMs })

export const testSpeechServer = (kind: SpeechServerKind): Promise<IntegrationTestResult> =>
  api.post(`/api/voice/servers/${kind}/test`, { timeoutMs })

export const removeSpeechServer = (kind: SpeechServerKind): Promise<SpeechServersView> =>
  api.delete(`/api/voice/servers/${kind}`)
