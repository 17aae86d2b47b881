/** Seconds that are kept ahead, so that what comes late is not missed. */
export const AHEAD = 0.06
const PACKET = 20_000
const RATE = 24_000

export interface Player {
  play(packet: Uint8Array): void
  /** Nothing more comes for now. */
  end(): void
  volume(volume: number): void
  /** Falls silent at once, and is of no use any more. */
  stop(): void
}

/** How speech has to come to this browser. */
export const speechFormat = (): 'opus' | 'pcm16' => ('AudioDecoder' in globalThis ? 'opus' : 'pcm16')

/** Plays packets of speech one after another as they come, and tells when all of it was heard. */
function openPlayer(heard: () => void): Player {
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
    next = Math.max(next, context.currentTime + AHEAD)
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
  if (speechFormat() === 'pcm16') {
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

let spare: Player | null = null

/** To open a player takes longer than to decode a packet, so one is kept ready while speech is expected. */
export function expectSpeech(expected: boolean, heard: () => void): void {
  if (!expected) {
    spare?.stop()
  }
  spare = expected ? (spare ?? openPlayer(heard)) : null
}

/** The one that is ready, or a new one. */
export function takePlayer(volume: number, heard: () => void): Player {
  const player = spare ?? openPlayer(heard)
  spare = null
  player.volume(volume)
  return player
}

/** Waits until the browser lets this page sound: most do so only once somebody has pressed something in it. */
export async function audible(signal: AbortSignal): Promise<void> {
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
