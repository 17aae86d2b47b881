import type { Challenge, VoiceView } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'

export const getVoiceStatus = (): Promise<VoiceView> => api.get('/api/voice')

/** Resolves to null if no spoken approval is pending. */
export const getVoiceChallenge = async (): Promise<Challenge | null> =>
  (await api.get('/api/voice/challenge')) ?? null
