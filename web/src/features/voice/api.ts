import type { Challenge, VoiceView } from '../../contract/rest.gen.ts'
import { request } from '../../lib/request.ts'

export const getVoiceStatus = (): Promise<VoiceView> => request('/api/voice')

/** Resolves to null if no spoken approval is pending. */
export const getVoiceChallenge = (): Promise<Challenge | null> => request('/api/voice/challenge')
