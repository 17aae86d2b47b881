import type { SpeechApi } from '../../../contract/rest.gen.ts'
import type { SpeechServerKind } from './api.ts'

export interface SpeechApiOption {
  readonly api: SpeechApi
  readonly label: string
  readonly exampleAddress: string

  /** The placeholder of the model field. Without it, the API has no models. */
  readonly defaultModel?: string

  /** Without it, the API has no choice of voices. */
  readonly voice?: { readonly label: string; readonly defaultName?: string }
}

export const SPEECH_APIS: Readonly<
  Record<SpeechServerKind, readonly [SpeechApiOption, ...SpeechApiOption[]]>
> = {
  'speech-to-text': [
    {
      api: 'openAi',
      label: 'Whisper or OpenAI-compatible',
      exampleAddress: 'http://192.168.1.20:8000',
      defaultModel: 'whisper-1',
    },
    { api: 'transcribe', label: 'Custom (POST /transcribe)', exampleAddress: 'http://192.168.1.20:8000' },
  ],
  'text-to-speech': [
    { api: 'piper', label: 'Piper', exampleAddress: 'http://192.168.1.20:5000' },
    {
      api: 'openAi',
      label: 'OpenAI-compatible',
      exampleAddress: 'https://api.openai.com',
      defaultModel: 'tts-1',
      voice: { label: 'Voice', defaultName: 'alloy' },
    },
    { api: 'xtts', label: 'XTTS', exampleAddress: 'http://192.168.1.20:8020', voice: { label: 'Speaker' } },
    {
      api: 'elevenLabs',
      label: 'ElevenLabs',
      exampleAddress: 'https://api.elevenlabs.io',
      defaultModel: 'Default',
      voice: { label: 'Voice ID' },
    },
  ],
}

export const PRICE_UNITS: Readonly<Record<SpeechServerKind, string>> = {
  'speech-to-text': 'per minute',
  'text-to-speech': 'per million characters',
}

/** Falls back to the first API of the kind. */
export const findSpeechApi = (kind: SpeechServerKind, api: string | undefined): SpeechApiOption =>
  SPEECH_APIS[kind].find((option) => option.api === api) ?? SPEECH_APIS[kind][0]
