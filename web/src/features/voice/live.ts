import { MessagePackHubProtocol } from '@microsoft/signalr-protocol-msgpack'
import { getVoiceChallenge } from './api.ts'
import type { VoiceClient, VoiceHub, VoiceMode } from '../../contract/hubs.gen.ts'
import { anySignal } from '../../lib/anySignal.ts'
import { openMicrophone } from './microphone.ts'
import { BUFFER_AHEAD_SECONDS, waitForAudioUnlock, prewarmPlayer, type SpeechPlayer, getSpeechFormat, acquirePlayer } from './speechPlayer.ts'
import { waitForState } from '../../lib/waitForState.ts'
import { resetVoice, useVoiceStore, useVoicePreferences } from './store.ts'
import { createHubClient, type HubClient } from '../../lib/realtime.ts'
import { refusalOf } from '../../hooks/useAnswer.ts'
import { claimSpokenAlertsLock, watchSpokenAlertsLock } from './spokenAlerts.ts'
import { watchWakeWord } from './wakeWord.ts'

interface Session {
  readonly signal: AbortSignal
  readonly ready: (refused: boolean) => Promise<boolean>
  /** There once somebody speaks, or wants to be spoken to. */
  line: HubClient<VoiceHub, VoiceClient> | null
}

const AWAY = 'The server is out of reach, and nothing was heard.'
const CUT = 'The connection to the server was lost. Say it again.'
/** Characters that the server takes at once. */
const LONGEST = 8_000
/** Milliseconds. */
const PATIENCE = 5_000

let session: Session | null = null
let player: SpeechPlayer | null = null
/** Ends the sentence that is being said. */
let held: AbortController | null = null
/** Ends the wait for “hey Jarvis”, until what is said meanwhile is answered. */
let attending: AbortController | null = null
/** What is being spoken, and what is to be heard no more. */
let run = ''
let hushed = ''
/** When somebody stopped speaking, until the answer is heard. */
let asked: number | null = null
/** This page is the one that reads alerts aloud. */
let reader = false

/** One can speak as long as the session lasts. */
export function subscribeToVoice(signal: AbortSignal, ready: Session['ready']): void {
  session = { signal, ready, line: null }
  void watchSpokenAlertsLock(signal, readAlerts)
  watchWakeWord(signal, attend)
  const choices = useVoicePreferences.subscribe(({ volume, voice, speed }, before) => {
    player?.setVolume(volume)
    if (voice !== before.voice || speed !== before.speed) {
      wish()
    }
  })
  // Not while somebody speaks: what a page plays has a part in what its microphone hears.
  const expecting = useVoiceStore.subscribe(({ state, reading }) => {
    const answers = state === 'transcribing' || state === 'thinking' || state === 'speaking'
    prewarmPlayer(player === null && (reading !== null || answers), fallSilent)
  })
  signal.addEventListener('abort', () => {
    choices()
    held?.abort()
    fallSilent()
    session = null
    resetVoice()
    expecting()
  })
}

function readAlerts(mine: boolean): void {
  reader = mine
  if (mine) {
    line()
  }
  wish()
}

/** Listens until it is released, and interrupts what is being spoken. */
export async function startListening(): Promise<void> {
  if (held !== null || session === null) {
    return
  }
  const mine = new AbortController()
  held = mine
  attending?.abort()
  if (!reader) {
    claimSpokenAlertsLock(readAlerts)
  }
  fallSilent()
  resetVoice({ state: 'listening' })
  try {
    const hub = await linked(mine.signal)
    await hear(hub, 'push', mine.signal)
    asked = performance.now()
    await hub.invoke('End')
    held = null
  } catch (problem) {
    held = null
    resetVoice({ error: refusalOf(problem).words })
  }
}

/** All was said. */
export const stopListening = (): void => held?.abort()

/** Keeps the microphone open for “hey Jarvis”, but while somebody holds a button to speak. */
async function attend(signal: AbortSignal): Promise<void> {
  line()
  await waitForAudioUnlock(signal)
  while (await waitForState(useVoiceStore, ({ connected: linked, state }) => linked && state === 'idle' && held === null, signal)) {
    const mine = new AbortController()
    attending = mine
    try {
      const hub = await linked(signal)
      await hear(hub, 'wake', anySignal(signal, mine.signal))
      if (!mine.signal.aborted) {
        await hub.invoke('End')
      }
    } catch (problem) {
      // It is tried again when the server is back, and by people when their browser refuses.
      if (!useVoiceStore.getState().connected) {
        continue
      }
      useVoicePreferences.setState({ wake: false })
      resetVoice({ error: refusalOf(problem).words })
    } finally {
      mine.abort()
    }
  }
}

/** Reads a text aloud; `as` is what it is known by meanwhile. */
export const readAloud = (text: string, as: string): Promise<void> =>
  say(as, (hub) => hub.invoke('Read', text.slice(0, LONGEST)))

/** Reads an answer aloud while it is being given. */
export const readAnswerAloud = (answer: string, as: string): Promise<void> =>
  say(as, (hub) => hub.invoke('ReadAnswer', answer))

/** Ends what is being spoken. */
export function stopSpeaking(): void {
  fallSilent()
  // With the connection the server's speech ends, too.
  session?.line?.invoke('Hush').catch(() => {})
}

async function say(as: string, ask: (hub: HubClient<VoiceHub, VoiceClient>) => Promise<void>): Promise<void> {
  fallSilent()
  useVoiceStore.setState({ reading: as, error: null })
  try {
    await ask(await linked(AbortSignal.timeout(PATIENCE)))
  } catch (problem) {
    useVoiceStore.setState({ reading: null, error: refusalOf(problem).words })
  }
}

/** Sends what the microphone hears until the signal fires. */
async function hear(hub: HubClient<VoiceHub, VoiceClient>, mode: VoiceMode, ends: AbortSignal): Promise<void> {
  await hub.invoke('Start', mode, getSpeechFormat())
  let count = 0
  const close = await openMicrophone((samples) => {
    if (ends.aborted) {
      return
    }
    const loudest = samples.reduce((most, sample) => Math.max(most, Math.abs(sample)), 0)
    useVoiceStore.setState({ level: loudest / 32_768 })
    // A line that is lost is told below.
    hub.invoke('Audio', new Uint8Array(samples.buffer), count++).catch(() => {})
  })
  useVoiceStore.setState({ microphoneMode: mode })
  const lost = await waitForState(useVoiceStore, (voice) => !voice.connected, ends)
  close()
  useVoiceStore.setState({ microphoneMode: null, level: 0 })
  if (lost) {
    throw new Error(CUT)
  }
}

async function linked(signal: AbortSignal): Promise<HubClient<VoiceHub, VoiceClient>> {
  const hub = line()
  if (hub === null || !(await waitForState(useVoiceStore, (voice) => voice.connected, signal))) {
    throw new Error(AWAY)
  }
  return hub
}

function line(): HubClient<VoiceHub, VoiceClient> | null {
  if (session === null || session.line !== null) {
    return session?.line ?? null
  }
  const hub = createHubClient<VoiceHub, VoiceClient>('/hubs/voice', new MessagePackHubProtocol())
  session.line = hub
  hub.on('State', (state) => {
    if (state === 'hearing') {
      fallSilent()
      useVoiceStore.setState({ error: null, transcript: '', approvalPhrase: null })
    }
    if (state === 'transcribing') {
      asked = performance.now()
    } else if (state === 'idle' || state === 'listening') {
      asked = null
    }
    useVoiceStore.setState({ state })
  })
  hub.on('Partial', (heard) => useVoiceStore.setState({ transcript: heard }))
  hub.on('Transcript', (heard) => useVoiceStore.setState({ transcript: heard }))
  hub.on('Answering', (id) => useVoiceStore.setState({ session: id }))
  hub.on('Speech', (of, _sentence, _packet, bytes) => sound(of, bytes))
  hub.on('SpeechEnd', (of) => {
    if (player !== null) {
      player.end()
    } else if (of !== hushed) {
      fallSilent()
    }
    void showWords()
  })
  hub.on('Failed', (code, failure) => {
    // An open microphone would be refused again and again.
    if (code === 'VOICE_UNABLE') {
      useVoicePreferences.setState({ wake: false })
    }
    useVoiceStore.setState({ error: failure, reading: null })
  })
  void hub.keepConnected(session.signal, {
    beforeConnect: session.ready,
    onConnected: () => {
      useVoiceStore.setState({ connected: true })
      wish()
    },
    // Whoever holds the button still wants to be heard.
    onDisconnected: () => useVoiceStore.setState({ connected: false, ...(held === null && { state: 'idle' }) }),
  })
  return hub
}

/** Tells the server how this device wants to be spoken to. */
function wish(): void {
  const { voice, speed } = useVoicePreferences.getState()
  // Said again with each new connection; what is refused comes as `Failed`.
  if (useVoiceStore.getState().connected) {
    session?.line?.invoke('Wish', getSpeechFormat(), reader, voice, speed).catch(() => {})
  }
}

function sound(of: string, bytes: Uint8Array): void {
  if (of === hushed) {
    return
  }
  if (of !== run) {
    useVoiceStore.setState(
      asked === null ? { transcript: '', latencyMs: null } : { latencyMs: performance.now() - asked + BUFFER_AHEAD_SECONDS * 1_000 },
    )
  }
  asked = null
  run = of
  player ??= acquirePlayer(useVoicePreferences.getState().volume, fallSilent)
  if (!useVoiceStore.getState().playing) {
    useVoiceStore.setState({ playing: true })
  }
  player.play(bytes)
}

function fallSilent(): void {
  hushed = run
  player?.stop()
  player = null
  useVoiceStore.setState({ playing: false, reading: null })
}

async function showWords(): Promise<void> {
  try {
    const open = await getVoiceChallenge()
    useVoiceStore.setState({ approvalPhrase: open?.words ?? null })
  } catch (problem) {
    const { status, words: failure } = refusalOf(problem)
    // Whoever may not approve is told of none.
    useVoiceStore.setState(status === 403 ? { approvalPhrase: null } : { approvalPhrase: null, error: failure })
  }
}
