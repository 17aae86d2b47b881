import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { type ILogger, type InvocationMessage, MessageType } from '@microsoft/signalr'
import { MessagePackHubProtocol } from '@microsoft/signalr-protocol-msgpack'
import type { Page } from '@playwright/test'
import { fullChromium } from './chromium.ts'

/** What the microphone of a browser hears each time that it is opened, once. */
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

/** Where the server finds what tells speech from noise. */
export const voiceModelSettings = {
  Jarvis__Voice__ModelFolder: resolve(
    import.meta.dirname,
    '../../../models/node_modules/@ricky0123/vad-web/dist',
  ),
}

const HEADER = 44
/** Nobody speaks in the very moment in which the microphone opens, nor lets go with the last sound. */
const PAUSE = 1.5

/** Has somebody say this: a voice of flite, or one of espeak-ng, which are called by their language. Gives the seconds
 * after which all was said. */
export function synthesizeMicrophoneInput(text: string, voice = 'slt', noisy = false): number {
  if (voice.includes('-')) {
    execFileSync('espeak-ng', ['-v', voice, '-w', microphoneClipPath, '--', text])
  } else {
    execFileSync('flite', ['-voice', voice, '-t', text, '-o', microphoneClipPath])
  }
  const file = readFileSync(microphoneClipPath)
  const second = 2 * file.readUInt32LE(24)
  const pause = Buffer.alloc(PAUSE * second)
  const wav = Buffer.concat([file.subarray(0, HEADER), pause, file.subarray(HEADER), pause])
  wav.writeUInt32LE(wav.length - 8, 4)
  wav.writeUInt32LE(wav.length - HEADER, 40)
  if (noisy) {
    addFan(wav)
  }
  writeFileSync(microphoneClipPath, wav)
  return PAUSE + (file.length - HEADER) / second
}

/** A fan beside the microphone, 20 dB below the voice. */
function addFan(wav: Buffer): void {
  const places = Array.from({ length: (wav.length - HEADER) / 2 }, (_, i) => HEADER + 2 * i)
  const loud = places.map((at) => wav.readInt16LE(at)).filter((sample) => Math.abs(sample) > 200)
  const strength = 0.1 * Math.sqrt(loud.reduce((sum, sample) => sum + sample * sample, 0) / loud.length)
  let chance = 7
  let noise = 0
  for (const at of places) {
    chance = (chance * 48_271) % 2_147_483_647
    noise = 0.7 * noise + 1.24 * ((2 * chance) / 2_147_483_647 - 1)
    const sample = Math.round(wav.readInt16LE(at) + strength * noise)
    wav.writeInt16LE(Math.max(-32_768, Math.min(32_767, sample)), at)
  }
}

/** What became of something that was said. */
export interface VoiceTurn {
  /** Seconds of sound that the server got. */
  sentSeconds: number
  transcript: string
  finished: boolean
}

const silent: ILogger = { log: () => {} }

function callsIn(payload: string | Buffer): readonly InvocationMessage[] {
  // Both sides begin with a line of JSON.
  if (typeof payload === 'string' || payload.toString() === '{}\u001e') {
    return []
  }
  return new MessagePackHubProtocol()
    .parseMessages(new Uint8Array(payload).buffer, silent)
    .filter((message) => message.type === MessageType.Invocation)
}

/** Follows what the page and the server tell each other of what is said; each call begins anew. */
export function trackVoiceTurns(page: Page): () => VoiceTurn {
  let turn: VoiceTurn = { sentSeconds: 0, transcript: '', finished: false }
  const follow = ({ payload }: { payload: string | Buffer }) => {
    for (const { target, arguments: told } of callsIn(payload)) {
      if (target === 'Audio') {
        turn.sentSeconds += (told[0] as Uint8Array).length / 32_000
      }
      if (target === 'Transcript') {
        turn.transcript = told[0] as string
      }
      // How an earlier call ended may be said in between.
      if ((target === 'SpeechEnd' && turn.transcript) || target === 'Failed') {
        turn.finished = true
      }
    }
  }
  page.on('websocket', (socket) => {
    if (socket.url().includes('/hubs/voice')) {
      socket.on('framesent', follow).on('framereceived', follow)
    }
  })
  return () => {
    turn = { sentSeconds: 0, transcript: '', finished: false }
    return turn
  }
}
