import { MessagePackHubProtocol } from '@microsoft/signalr-protocol-msgpack'
import type { VoiceClient, VoiceHub, VoiceMode } from '../../contract/hubs.gen.ts'
import { describeError } from '../../lib/api/errors.ts'
import { createHubClient, type HubClient } from '../../lib/api/realtime.ts'
import { anySignal } from '../../lib/async/anySignal.ts'
import { waitForState } from '../../lib/async/waitForState.ts'
import { getTimeZone } from '../../lib/timeZone.ts'
import { getVoiceChallenge } from './api.ts'
import { openMicrophone } from './microphone.ts'
import {
  acquirePlayer,
  BUFFER_AHEAD_SECONDS,
  getSpeechFormat,
  prewarmPlayer,
  type SpeechPlayer,
  waitForAudioUnlock,
} from './speechPlayer.ts'
import { claimSpokenAlertsLock, watchSpokenAlertsLock } from './spokenAlerts.ts'
import { resetVoice, useVoicePreferences, useVoiceStore } from './store.ts'
import { watchWakeWord } from './wakeWord.ts'

interface VoiceSession {
  readonly signal: AbortSignal
  readonly beforeConnect: (unauthorized: boolean) => Promise<boolean>
  /** Created on first use. */
  hub: HubClient<VoiceHub, VoiceClient> | null
}

const NOT_CONNECTED_MESSAGE = 'The server is unreachable. Nothing was recorded.'
const CONNECTION_LOST_MESSAGE = 'The connection to the server was lost. Repeat your request.'
const MAX_TEXT_LENGTH = 8_000
const CONNECT_TIMEOUT_MS = 5_000

let session: VoiceSession | null = null
let player: SpeechPlayer | null = null
/** Abort to end the push-to-talk recording. */
let pushToTalk: AbortController | null = null
/** Abort to end wake word listening. */
let wakeWordListener: AbortController | null = null
/** The run whose speech is playing, and the run whose remaining audio is discarded. */
let currentRunId = ''
let mutedRunId = ''
/** When the user stopped speaking. Null once the answer starts. */
let speechEndedAt: number | null = null
/** True if this tab reads alerts aloud. */
let readsAlerts = false

/** Enables voice until `signal` aborts. The hub connects on first use. */
export function subscribeToVoice(signal: AbortSignal, beforeConnect: VoiceSession['beforeConnect']): void {
  session = { signal, beforeConnect, hub: null }
  void watchSpokenAlertsLock(signal, setReadsAlerts)
  watchWakeWord(signal, listenForWakeWord)
  const unsubscribeFromPreferences = useVoicePreferences.subscribe(({ volume, voice, speed }, previous) => {
    player?.setVolume(volume)
    if (voice !== previous.voice || speed !== previous.speed) {
      sendPreferences()
    }
  })
  // No player is opened during recording, because playback affects echo cancellation.
  const unsubscribeFromState = useVoiceStore.subscribe(({ state, reading }) => {
    const expectsAnswer = state === 'transcribing' || state === 'thinking' || state === 'speaking'
    prewarmPlayer(player === null && (reading !== null || expectsAnswer), stopPlayback)
  })
  signal.addEventListener('abort', () => {
    unsubscribeFromPreferences()
    pushToTalk?.abort()
    stopPlayback()
    session = null
    resetVoice()
    unsubscribeFromState()
  })
}

function setReadsAlerts(isOwner: boolean): void {
  readsAlerts = isOwner
  if (isOwner) {
    getOrCreateHub()
  }
  sendPreferences()
}

/** Interrupts playback and records until `stopListening` is called. */
export async function startListening(): Promise<void> {
  if (pushToTalk !== null || session === null) {
    return
  }
  const controller = new AbortController()
  pushToTalk = controller
  wakeWordListener?.abort()
  if (!readsAlerts) {
    claimSpokenAlertsLock(setReadsAlerts)
  }
  stopPlayback()
  resetVoice({ state: 'listening' })
  try {
    const hub = await waitForHub(controller.signal)
    await streamMicrophone(hub, 'push', controller.signal)
    speechEndedAt = performance.now()
    await hub.invoke('End')
    pushToTalk = null
  } catch (error) {
    pushToTalk = null
    resetVoice({ error: describeError(error).message })
  }
}

export const stopListening = (): void => pushToTalk?.abort()

/** Listens for the wake word, except during push-to-talk. */
async function listenForWakeWord(signal: AbortSignal): Promise<void> {
  getOrCreateHub()
  await waitForAudioUnlock(signal)
  while (
    await waitForState(
      useVoiceStore,
      ({ connected, state }) => connected && state === 'idle' && pushToTalk === null,
      signal,
    )
  ) {
    const controller = new AbortController()
    wakeWordListener = controller
    try {
      const hub = await waitForHub(signal)
      await streamMicrophone(hub, 'wake', anySignal(signal, controller.signal))
      if (!controller.signal.aborted) {
        await hub.invoke('End')
      }
    } catch (error) {
      // A lost connection is retried. After any other error, the user must turn the wake word on again.
      if (!useVoiceStore.getState().connected) {
        continue
      }
      useVoicePreferences.setState({ wake: false })
      resetVoice({ error: describeError(error).message })
    } finally {
      controller.abort()
    }
  }
}

/** Reads a text aloud. `id` identifies it during playback. */
export const readAloud = (text: string, id: string): Promise<void> =>
  requestSpeech(id, (hub) => hub.invoke('Read', text.slice(0, MAX_TEXT_LENGTH)))

/** Reads an answer aloud while it streams. */
export const readAnswerAloud = (runId: string, id: string): Promise<void> =>
  requestSpeech(id, (hub) => hub.invoke('ReadAnswer', runId))

export function stopSpeaking(): void {
  stopPlayback()
  // A failure needs no handling: a lost connection also stops speech on the server.
  session?.hub?.invoke('Hush').catch(() => {})
}

async function requestSpeech(
  id: string,
  invoke: (hub: HubClient<VoiceHub, VoiceClient>) => Promise<void>,
): Promise<void> {
  stopPlayback()
  useVoiceStore.setState({ reading: id, error: null })
  try {
    await invoke(await waitForHub(AbortSignal.timeout(CONNECT_TIMEOUT_MS)))
  } catch (error) {
    useVoiceStore.setState({ reading: null, error: describeError(error).message })
  }
}

/** Streams microphone audio until `signal` aborts. */
async function streamMicrophone(
  hub: HubClient<VoiceHub, VoiceClient>,
  mode: VoiceMode,
  signal: AbortSignal,
): Promise<void> {
  await hub.invoke('Start', mode, getSpeechFormat())
  let sequence = 0
  const close = await openMicrophone((samples) => {
    if (signal.aborted) {
      return
    }
    const peak = samples.reduce((max, sample) => Math.max(max, Math.abs(sample)), 0)
    useVoiceStore.setState({ level: peak / 32_768 })
    // A lost connection is reported below.
    hub.invoke('Audio', new Uint8Array(samples.buffer), sequence++).catch(() => {})
  })
  useVoiceStore.setState({ microphoneMode: mode })
  const disconnected = await waitForState(useVoiceStore, (voice) => !voice.connected, signal)
  close()
  useVoiceStore.setState({ microphoneMode: null, level: 0 })
  if (disconnected) {
    throw new Error(CONNECTION_LOST_MESSAGE)
  }
}

async function waitForHub(signal: AbortSignal): Promise<HubClient<VoiceHub, VoiceClient>> {
  const hub = getOrCreateHub()
  if (hub === null || !(await waitForState(useVoiceStore, (voice) => voice.connected, signal))) {
    throw new Error(NOT_CONNECTED_MESSAGE)
  }
  return hub
}

function getOrCreateHub(): HubClient<VoiceHub, VoiceClient> | null {
  if (session === null || session.hub !== null) {
    return session?.hub ?? null
  }
  const hub = createHubClient<VoiceHub, VoiceClient>(
    `/hubs/voice?timeZone=${encodeURIComponent(getTimeZone())}`,
    new MessagePackHubProtocol(),
  )
  session.hub = hub
  hub.on('State', (state) => {
    if (state === 'hearing') {
      stopPlayback()
      useVoiceStore.setState({ error: null, transcript: '', approvalPhrase: null })
    }
    if (state === 'transcribing') {
      speechEndedAt = performance.now()
    } else if (state === 'idle' || state === 'listening') {
      speechEndedAt = null
    }
    useVoiceStore.setState({ state })
  })
  hub.on('Partial', (transcript) => useVoiceStore.setState({ transcript }))
  hub.on('Transcript', (transcript) => useVoiceStore.setState({ transcript }))
  hub.on('Answering', (id) => useVoiceStore.setState({ session: id }))
  hub.on('Speech', (runId, _sentence, _packet, bytes) => playPacket(runId, bytes))
  hub.on('SpeechEnd', (runId) => {
    if (player !== null) {
      player.end()
    } else if (runId !== mutedRunId) {
      stopPlayback()
    }
    void loadApprovalPhrase()
  })
  hub.on('Failed', (code, message) => {
    // The server would reject wake word listening on every attempt.
    if (code === 'VOICE_UNABLE') {
      useVoicePreferences.setState({ wake: false })
    }
    useVoiceStore.setState({ error: message, reading: null })
  })
  void hub.maintainConnection(session.signal, {
    beforeConnect: session.beforeConnect,
    onConnected: () => {
      useVoiceStore.setState({ connected: true })
      sendPreferences()
    },
    // A recording in progress keeps its state.
    onDisconnected: () =>
      useVoiceStore.setState({ connected: false, ...(pushToTalk === null && { state: 'idle' }) }),
  })
  return hub
}

/** Sends this browser's speech preferences to the server. */
function sendPreferences(): void {
  const { voice, speed } = useVoicePreferences.getState()
  // They are sent again on every connection. The server reports errors through `Failed`.
  if (useVoiceStore.getState().connected) {
    session?.hub?.invoke('Wish', getSpeechFormat(), readsAlerts, voice, speed).catch(() => {})
  }
}

function playPacket(runId: string, bytes: Uint8Array): void {
  if (runId === mutedRunId) {
    return
  }
  if (runId !== currentRunId) {
    useVoiceStore.setState(
      speechEndedAt === null
        ? { transcript: '', latencyMs: null }
        : { latencyMs: performance.now() - speechEndedAt + BUFFER_AHEAD_SECONDS * 1_000 },
    )
  }
  speechEndedAt = null
  currentRunId = runId
  player ??= acquirePlayer(useVoicePreferences.getState().volume, stopPlayback)
  if (!useVoiceStore.getState().playing) {
    useVoiceStore.setState({ playing: true })
  }
  player.play(bytes)
}

function stopPlayback(): void {
  mutedRunId = currentRunId
  player?.stop()
  player = null
  useVoiceStore.setState({ playing: false, reading: null })
}

async function loadApprovalPhrase(): Promise<void> {
  try {
    const challenge = await getVoiceChallenge()
    useVoiceStore.setState({ approvalPhrase: challenge?.words ?? null })
  } catch (error) {
    const { status, message } = describeError(error)
    // Users who may not approve get a 403 response.
    useVoiceStore.setState(
      status === 403 ? { approvalPhrase: null } : { approvalPhrase: null, error: message },
    )
  }
}
