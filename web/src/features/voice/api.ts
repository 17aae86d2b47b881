import type { Challenge, VoiceView } from '../../contract/rest.gen.ts'
import { request } from '../../lib/request.ts'

export const getVoiceStatus = (): Promise<VoiceView> => request('/api/voice')

/** Null when nothing waits for two words. */
export const getVoiceChallenge = (): Promise<Challenge | null> => request('/api/voice/challenge')
