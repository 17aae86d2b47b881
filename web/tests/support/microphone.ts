import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { type ILogger, type InvocationMessage, MessageType } from '@microsoft/signalr'
import { MessagePackHubProtocol } from '@microsoft/signalr-protocol-msgpack'
import type { Page } from '@playwright/test'
import { fullChromium } from './chromium.ts'

/** The browser plays this file once each time the microphone is opened. */
export const microphoneClipPath = join(mkdtempSync(join(tmpdir(), 'jarvis-voice-')), 'said.wav')

export const withMicrophone = {
  permissions: ['microphone'],
  launchOptions: {
    ...fullChromium,
    args: [
      ...fullChromium.args,
      '--use-fake-ui-for-media-stream',
      '--use-fake-device-for-media-stream',
      `--use-file-for-fake-audio-capture=${microphoneClipPath}%noloop`,
    ],
  },
}

/** The folder of the voice activity detection model. */
export const voiceModelSettings = {
  Jarvis__Voice__ModelFolder: resolve(import.meta.dirname, '../../../artifacts/models'),
}

const WAV_HEADER_BYTES = 44
/** Seconds of silence before and after the speech. */
const SILENCE_SECONDS = 1.5

/**
 * Synthesizes the microphone input with flite, or with espeak-ng for a language code such as `en-us`.
 * Returns the time in seconds at which the speech ends.
 */
export function synthesizeMicrophoneInput(text: string, voice = 'slt', noisy = false): number {
  if (voice.includes('-')) {
    execFileSync('espeak-ng', ['-v', voice, '-w', microphoneClipPath, '--', text])
  } else {
    execFileSync('flite', ['-voice', voice, '-t', text, '-o', microphoneClipPath])
  }
  const file = readFileSync(microphoneClipPath)
  const bytesPerSecond = 2 * file.readUInt32LE(24)
  const pause = Buffer.alloc(SILENCE_SECONDS * bytesPerSecond)
  const wav = Buffer.concat([
    file.subarray(0, WAV_HEADER_BYTES),
    pause,
    file.subarray(WAV_HEADER_BYTES),
    pause,
  ])
  wav.writeUInt32LE(wav.length - 8, 4)
  wav.writeUInt32LE(wav.length - WAV_HEADER_BYTES, 40)
  if (noisy) {
    addFan(wav)
  }
  writeFileSync(microphoneClipPath, wav)
  return SILENCE_SECONDS + (file.length - WAV_HEADER_BYTES) / bytesPerSecond
}

/** Adds fan noise 20 dB below the speech level. */
function addFan(wav: Buffer): void {
  const offsets = Array.from(
    { length: (wav.length - WAV_HEADER_BYTES) / 2 },
    (_, i) => WAV_HEADER_BYTES + 2 * i,
  )
  const loud = offsets.map((at) => wav.readInt16LE(at)).filter((sample) => Math.abs(sample) > 200)
  const strength = 0.1 * Math.sqrt(loud.reduce((sum, sample) => sum + sample * sample, 0) / loud.length)
  let seed = 7
  let noise = 0
  for (const at of offsets) {
    seed = (seed * 48_271) % 2_147_483_647
    noise = 0.7 * noise + 1.24 * ((2 * seed) / 2_147_483_647 - 1)
    const sample = Math.round(wav.readInt16LE(at) + strength * noise)
    wav.writeInt16LE(Math.max(-32_768, Math.min(32_767, sample)), at)
  }
}

/** The progress of one utterance. */
export interface VoiceTurn {
  /** Seconds of audio that were sent to the server. */
  sentSeconds: number
  transcript: string
  finished: boolean
}

const silent: ILogger = { log: () => {} }

function callsIn(payload: string | Buffer): readonly InvocationMessage[] {
  // Both sides start with a JSON handshake.
  if (typeof payload === 'string' || payload.toString() === '{}\u001e') {
    return []
  }
  return new MessagePackHubProtocol()
    .parseMessages(new Uint8Array(payload).buffer, silent)
    .filter((message) => message.type === MessageType.Invocation)
}

/** Tracks the messages of the voice hub. Each call of the returned function starts a new turn. */
export function trackVoiceTurns(page: Page): () => VoiceTurn {
  let turn: VoiceTurn = { sentSeconds: 0, transcript: '', finished: false }
  const onFrame = ({ payload }: { payload: string | Buffer }) => {
    for (const { target, arguments: args } of callsIn(payload)) {
      if (target === 'Audio') {
        turn.sentSeconds += (args[0] as Uint8Array).length / 32_000
      }
      if (target === 'Transcript') {
        turn.transcript = args[0] as string
      }
      // Without a transcript, SpeechEnd belongs to an earlier turn.
      if ((target === 'SpeechEnd' && turn.transcript) || target === 'Failed') {
        turn.finished = true
      }
    }
  }
  page.on('websocket', (socket) => {
    if (socket.url().includes('/hubs/voice')) {
      socket.on('framesent', onFrame).on('framereceived', onFrame)
    }
  })
  return () => {
    turn = { sentSeconds: 0, transcript: '', finished: false }
    return turn
  }
}
