import { create } from 'zustand'
import { persist } from 'zustand/middleware'
import type { VoiceMode, VoiceState } from '../../contract/hubs.gen.ts'

interface Turn {
  readonly state: VoiceState
  /** Why the microphone is open: a button is held, or somebody may say “hey Jarvis”. */
  readonly microphoneMode: VoiceMode | null
  /** From 0 to 1. */
  readonly level: number
  /** What was understood, at first of a sentence that is still being said. */
  readonly transcript: string
  readonly error: string | null
  /** The conversation that what was said is in, until it was shown. */
  readonly session: string | null
  /** Two words that approve what was just read aloud. */
  readonly approvalPhrase: string | null
  /** What is read aloud because somebody wants to hear it. */
  readonly reading: string | null
  /** Something is to be heard. */
  readonly playing: boolean
}

interface Voice extends Turn {
  /** The server can be spoken with. */
  readonly connected: boolean
  /** Milliseconds from the end of what was said to the first sound of the answer. */
  readonly latencyMs: number | null
}

const silent: Turn = {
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

/** Speaking with the assistant. */
export const useVoiceStore = create<Voice>(() => ({ ...silent, connected: false, latencyMs: null }))

export const resetVoice = (but: Partial<Turn> = {}): void => useVoiceStore.setState({ ...silent, ...but })

/** What people have chosen on this device. */
interface VoiceChoices {
  /** Alerts are read aloud as they come. */
  readonly alerts: boolean
  /** So are answers to what is typed. */
  readonly answers: boolean
  /** While the chat is open the microphone is, too, for “hey Jarvis”. */
  readonly wake: boolean
  /** Null for the usual one. */
  readonly voice: string | null
  readonly speed: number
  /** From 0 to 1. */
  readonly volume: number
}

export const useVoicePreferences = create<VoiceChoices>()(
  persist(
    (): VoiceChoices => ({ alerts: false, answers: false, wake: false, voice: null, speed: 1, volume: 1 }),
    { name: 'jarvis-voice', version: 1 },
  ),
)
