import { MessagePackHubProtocol } from '@microsoft/signalr-protocol-msgpack'
import { challenge } from '../api/voice.ts'
import type { VoiceClient, VoiceHub, VoiceMode } from '../contract/hubs.gen.ts'
import { either } from '../lib/either.ts'
import { openMicrophone } from '../lib/microphone.ts'
import { AHEAD, audible, expectSpeech, type Player, speechFormat, takePlayer } from '../lib/player.ts'
import { until } from '../lib/until.ts'
import { resetVoice, useVoice, useVoiceChoices } from '../stores/voice.ts'
import { connect, type Hub } from './connect.ts'
import { refusalOf } from './useAnswer.ts'
import { claimAlerts, followAlerts } from './voiceAlerts.ts'
import { followWake } from './voiceWake.ts'

interface Session {
  readonly signal: AbortSignal
  readonly ready: (refused: boolean) => Promise<boolean>
  /** There once somebody speaks, or wants to be spoken to. */
  line: Hub<VoiceHub, VoiceClient> | null
}

const AWAY = 'The server is out of reach, and nothing was heard.'
const CUT = 'The connection to the server was lost. Say it again.'
/** Characters that the server takes at once. */
const LONGEST = 8_000
/** Milliseconds. */
const PATIENCE = 5_000

let session: Session | null = null
let player: Player | null = null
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
export function followVoice(signal: AbortSignal, ready: Session['ready']): void {
  session = { signal, ready, line: null }
  void followAlerts(signal, readAlerts)
  followWake(signal, attend)
  const choices = useVoiceChoices.subscribe(({ volume, voice, speed }, before) => {
    player?.volume(volume)
    if (voice !== before.voice || speed !== before.speed) {
      wish()
    }
  })
  // Not while somebody speaks: what a page plays has a part in what its microphone hears.
  const expecting = useVoice.subscribe(({ state, reading }) => {
    const answers = state === 'transcribing' || state === 'thinking' || state === 'speaking'
    expectSpeech(player === null && (reading !== null || answers), fallSilent)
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
export async function listen(): Promise<void> {
  if (held !== null || session === null) {
    return
  }
  const mine = new AbortController()
  held = mine
  attending?.abort()
  if (!reader) {
    claimAlerts(readAlerts)
  }
  fallSilent()
  resetVoice({ state: 'listening' })
  try {
    const hub = await linked(mine.signal)
    await hear(hub, 'push', mine.signal)
    asked = performance.now()
    await hub.call('End')
    held = null
  } catch (problem) {
    held = null
    resetVoice({ failure: refusalOf(problem).words })
  }
}

/** All was said. */
export const release = (): void => held?.abort()

/** Keeps the microphone open for “hey Jarvis”, but while somebody holds a button to speak. */
async function attend(signal: AbortSignal): Promise<void> {
  line()
  await audible(signal)
  while (await until(useVoice, ({ linked, state }) => linked && state === 'idle' && held === null, signal)) {
    const mine = new AbortController()
    attending = mine
    try {
      const hub = await linked(signal)
      await hear(hub, 'wake', either(signal, mine.signal))
      if (!mine.signal.aborted) {
        await hub.call('End')
      }
    } catch (problem) {
      // It is tried again when the server is back, and by people when their browser refuses.
      if (!useVoice.getState().linked) {
        continue
      }
      useVoiceChoices.setState({ wake: false })
      resetVoice({ failure: refusalOf(problem).words })
    } finally {
      mine.abort()
    }
  }
}

/** Reads a text aloud; `as` is what it is known by meanwhile. */
export const read = (text: string, as: string): Promise<void> =>
  say(as, (hub) => hub.call('Read', text.slice(0, LONGEST)))

/** Reads an answer aloud while it is being given. */
export const readAnswer = (answer: string, as: string): Promise<void> =>
  say(as, (hub) => hub.call('ReadAnswer', answer))

/** Ends what is being spoken. */
export function hush(): void {
  fallSilent()
  // With the connection the server's speech ends, too.
  session?.line?.call('Hush').catch(() => {})
}

async function say(as: string, ask: (hub: Hub<VoiceHub, VoiceClient>) => Promise<void>): Promise<void> {
  fallSilent()
  useVoice.setState({ reading: as, failure: null })
  try {
    await ask(await linked(AbortSignal.timeout(PATIENCE)))
  } catch (problem) {
    useVoice.setState({ reading: null, failure: refusalOf(problem).words })
  }
}

/** Sends what the microphone hears until the signal fires. */
async function hear(hub: Hub<VoiceHub, VoiceClient>, mode: VoiceMode, ends: AbortSignal): Promise<void> {
  await hub.call('Start', mode, speechFormat())
  let count = 0
  const close = await openMicrophone((samples) => {
    if (ends.aborted) {
      return
    }
    const loudest = samples.reduce((most, sample) => Math.max(most, Math.abs(sample)), 0)
    useVoice.setState({ level: loudest / 32_768 })
    // A line that is lost is told below.
    hub.call('Audio', new Uint8Array(samples.buffer), count++).catch(() => {})
  })
  useVoice.setState({ open: mode })
  const lost = await until(useVoice, (voice) => !voice.linked, ends)
  close()
  useVoice.setState({ open: null, level: 0 })
  if (lost) {
    throw new Error(CUT)
  }
}

async function linked(signal: AbortSignal): Promise<Hub<VoiceHub, VoiceClient>> {
  const hub = line()
  if (hub === null || !(await until(useVoice, (voice) => voice.linked, signal))) {
    throw new Error(AWAY)
  }
  return hub
}

function line(): Hub<VoiceHub, VoiceClient> | null {
  if (session === null || session.line !== null) {
    return session?.line ?? null
  }
  const hub = connect<VoiceHub, VoiceClient>('/hubs/voice', new MessagePackHubProtocol())
  session.line = hub
  hub.on('State', (state) => {
    if (state === 'hearing') {
      fallSilent()
      useVoice.setState({ failure: null, heard: '', words: null })
    }
    if (state === 'transcribing') {
      asked = performance.now()
    } else if (state === 'idle' || state === 'listening') {
      asked = null
    }
    useVoice.setState({ state })
  })
  hub.on('Partial', (heard) => useVoice.setState({ heard }))
  hub.on('Transcript', (heard) => useVoice.setState({ heard }))
  hub.on('Answering', (id) => useVoice.setState({ session: id }))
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
      useVoiceChoices.setState({ wake: false })
    }
    useVoice.setState({ failure, reading: null })
  })
  void hub.keep(session.signal, {
    prepare: session.ready,
    connected: () => {
      useVoice.setState({ linked: true })
      wish()
    },
    // Whoever holds the button still wants to be heard.
    lost: () => useVoice.setState({ linked: false, ...(held === null && { state: 'idle' }) }),
  })
  return hub
}

/** Tells the server how this device wants to be spoken to. */
function wish(): void {
  const { voice, speed } = useVoiceChoices.getState()
  // Said again with each new connection; what is refused comes as `Failed`.
  if (useVoice.getState().linked) {
    session?.line?.call('Wish', speechFormat(), reader, voice, speed).catch(() => {})
  }
}

function sound(of: string, bytes: Uint8Array): void {
  if (of === hushed) {
    return
  }
  if (of !== run) {
    useVoice.setState(
      asked === null ? { heard: '', took: null } : { took: performance.now() - asked + AHEAD * 1_000 },
    )
  }
  asked = null
  run = of
  player ??= takePlayer(useVoiceChoices.getState().volume, fallSilent)
  if (!useVoice.getState().sounds) {
    useVoice.setState({ sounds: true })
  }
  player.play(bytes)
}

function fallSilent(): void {
  hushed = run
  player?.stop()
  player = null
  useVoice.setState({ sounds: false, reading: null })
}

async function showWords(): Promise<void> {
  try {
    const open = await challenge()
    useVoice.setState({ words: open?.words ?? null })
  } catch (problem) {
    const { status, words: failure } = refusalOf(problem)
    // Whoever may not approve is told of none.
    useVoice.setState(status === 403 ? { words: null } : { words: null, failure })
  }
}
