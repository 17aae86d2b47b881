import type {
  IntegrationTestResult,
  SpeechServerRequest,
  SpeechServersView,
} from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'
import type { Version } from '../../../lib/api/versions.ts'

export type SpeechServerKind = 'speech-to-text' | 'text-to-speech'

/** These requests wait for the speech server, which may try several request forms. */
const timeoutMs = 75_000

export const speechServersQuery = {
  queryKey: ['voice', 'servers'],
  queryFn: (): Promise<SpeechServersView> => api.get('/api/voice/servers'),
}

export const saveSpeechServer = (
  kind: SpeechServerKind,
  body: SpeechServerRequest,
  version: Version,
): Promise<SpeechServersView> => api.put(`/api/voice/servers/${kind}`, { body, version, timeoutMs })

export const testSpeechServer = (kind: SpeechServerKind): Promise<IntegrationTestResult> =>
  api.post(`/api/voice/servers/${kind}/test`, { timeoutMs })

export const removeSpeechServer = (kind: SpeechServerKind, version: Version): Promise<SpeechServersView> =>
  api.delete(`/api/voice/servers/${kind}`, { version })
