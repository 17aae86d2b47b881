import { create } from 'zustand'
import { persist } from 'zustand/middleware'
import type { VoiceMode, VoiceState } from '../../contract/hubs.gen.ts'
import { createStore } from '../../lib/createStore.ts'

interface VoiceTurn {
  readonly state: VoiceState
  /** Null while the microphone is off. */
  readonly microphoneMode: VoiceMode | null
  /** The input level, from 0 to 1. */
  readonly level: number
  /** Partial while the user is still speaking. */
  readonly transcript: string
  readonly error: string | null
  /** The conversation of the last spoken request, until the page has opened it. */
  readonly session: string | null
  /** The two words that approve the action that was just read aloud. */
  readonly approvalPhrase: string | null
  /** The id of the text that is being read aloud on request. */
  readonly reading: string | null
  readonly playing: boolean
}

export interface VoiceStoreState extends VoiceTurn {
  readonly connected: boolean
  /** The time from the end of the user's speech to the first audio of the answer. */
  readonly latencyMs: number | null
}

const idleTurn: VoiceTurn = {
  state: 'idle',
  microphoneMode: null,
  level: 0,
  transcript: '',
  error: null,
  session: null,
  approvalPhrase: null,
  reading: null,
  playing: false,
}

export const useVoiceStore = createStore<VoiceStoreState>('voice', () => ({
  ...idleTurn,
  connected: false,
  latencyMs: null,
}))

export const resetVoice = (overrides: Partial<VoiceTurn> = {}): void =>
  useVoiceStore.setState({ ...idleTurn, ...overrides })

/** Stored in the browser under these field names. */
interface VoicePreferences {
  /** Read alerts aloud. */
  readonly alerts: boolean
  /** Read answers to typed messages aloud. */
  readonly answers: boolean
  /** Listen for the wake word on the assistant's page. */
  readonly wake: boolean
  /** Null for the default voice. */
  readonly voice: string | null
  readonly speed: number
  /** From 0 to 1. */
  readonly volume: number
}

export const useVoicePreferences = create<VoicePreferences>()(
  persist(
    (): VoicePreferences => ({
      alerts: false,
      answers: false,
      wake: false,
      voice: null,
      speed: 1,
      volume: 1,
    }),
    {
      name: 'jarvis-voice',
      version: 1,
    },
  ),
)
