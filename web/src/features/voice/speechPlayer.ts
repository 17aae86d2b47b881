/** Seconds that are kept ahead, so that what comes late is not missed. */
export const BUFFER_AHEAD_SECONDS = 0.06
const PACKET = 20_000
const RATE = 24_000

export interface SpeechPlayer {
  play(packet: Uint8Array): void
  /** Nothing more comes for now. */
  end(): void
  setVolume(volume: number): void
  /** Falls silent at once, and is of no use any more. */
  stop(): void
}

/** How speech has to come to this browser. */
export const getSpeechFormat = (): 'opus' | 'pcm16' => ('AudioDecoder' in globalThis ? 'opus' : 'pcm16')

/** Plays packets of speech one after another as they come, and tells when all of it was heard. */
function openPlayer(heard: () => void): SpeechPlayer {
  const context = new AudioContext()
  const gain = context.createGain()
  gain.connect(context.destination)
  let next = 0
  /** Pieces that are to be heard yet, and whether they are all. */
  let left = 0
  let whole = false
  const start = (samples: Float32Array<ArrayBuffer>, rate: number) => {
    if (context.state === 'closed') {
      return
    }
    const buffer = context.createBuffer(1, samples.length, rate)
    buffer.copyToChannel(samples, 0)
    const source = context.createBufferSource()
    source.buffer = buffer
    source.connect(gain)
    next = Math.max(next, context.currentTime + BUFFER_AHEAD_SECONDS)
    source.start(next)
    next += buffer.duration
    left++
    source.onended = () => {
      left--
      check()
    }
  }
  const check = () => whole && left === 0 && context.state !== 'closed' && heard()
  const close = () => context.state !== 'closed' && void context.close()
  const shared = {
    volume: (to: number) => {
      gain.gain.value = to
    },
  }
  if (getSpeechFormat() === 'pcm16') {
    return {
      ...shared,
      play: (packet) => {
        whole = false
        const samples = new Int16Array(packet.slice().buffer)
        start(
          Float32Array.from(samples, (sample) => sample / 32_768),
          RATE,
        )
      },
      end: () => {
        whole = true
        check()
      },
      stop: close,
    }
  }
  let time = 0
  const decoder = new AudioDecoder({
    output: (sound) => {
      const samples = new Float32Array(sound.numberOfFrames)
      sound.copyTo(samples, { planeIndex: 0, format: 'f32-planar' })
      start(samples, sound.sampleRate)
      sound.close()
    },
    error: close,
  })
  decoder.configure({ codec: 'opus', sampleRate: 48_000, numberOfChannels: 1 })
  return {
    ...shared,
    play: (packet) => {
      if (decoder.state !== 'configured') {
        return
      }
      whole = false
      decoder.decode(new EncodedAudioChunk({ type: 'key', timestamp: time, data: packet.slice() }))
      time += PACKET
    },
    end: () => {
      const last = time
      const decoded = () => {
        whole = last === time
        check()
      }
      // What is stopped meanwhile has no end.
      decoder.flush().then(decoded, () => {})
    },
    stop: () => {
      if (decoder.state !== 'closed') {
        decoder.close()
      }
      close()
    },
  }
}

let spare: SpeechPlayer | null = null

/** To open a player takes longer than to decode a packet, so one is kept ready while speech is expected. */
export function prewarmPlayer(expected: boolean, heard: () => void): void {
  if (!expected) {
    spare?.stop()
  }
  spare = expected ? (spare ?? openPlayer(heard)) : null
}

/** The one that is ready, or a new one. */
export function acquirePlayer(volume: number, heard: () => void): SpeechPlayer {
  const player = spare ?? openPlayer(heard)
  spare = null
  player.setVolume(volume)
  return player
}

/** Waits until the browser lets this page sound: most do so only once somebody has pressed something in it. */
export async function waitForAudioUnlock(signal: AbortSignal): Promise<void> {
  const context = new AudioContext()
  const wake = () => void context.resume()
  const events = ['pointerdown', 'keydown'] as const
  try {
    await new Promise<void>((done) => {
      context.onstatechange = () => context.state === 'running' && done()
      signal.addEventListener('abort', () => done())
      for (const event of events) {
        addEventListener(event, wake)
      }
      wake()
    })
  } finally {
    for (const event of events) {
      removeEventListener(event, wake)
    }
    void context.close()
  }
}
