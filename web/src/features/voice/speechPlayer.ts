/** Playback starts this far ahead, to absorb network jitter. */
export const BUFFER_AHEAD_SECONDS = 0.06
const PACKET_DURATION_US = 20_000
const PCM_SAMPLE_RATE = 24_000

export interface SpeechPlayer {
  play(packet: Uint8Array): void
  /** Marks the end of the current utterance. */
  end(): void
  setVolume(volume: number): void
  /** Stops immediately. The player cannot be used again. */
  stop(): void
}

/** The audio format that this browser can decode. */
export const getSpeechFormat = (): 'opus' | 'pcm16' => ('AudioDecoder' in globalThis ? 'opus' : 'pcm16')

/** Plays packets in order as they arrive, and calls `onFinished` after the last one. */
function openPlayer(onFinished: () => void): SpeechPlayer {
  const context = new AudioContext()
  const gain = context.createGain()
  gain.connect(context.destination)
  let nextStartTime = 0
  /** Buffers that are scheduled but have not finished playing. */
  let pendingBuffers = 0
  let streamEnded = false
  const schedule = (samples: Float32Array<ArrayBuffer>, rate: number) => {
    if (context.state === 'closed') {
      return
    }
    const buffer = context.createBuffer(1, samples.length, rate)
    buffer.copyToChannel(samples, 0)
    const source = context.createBufferSource()
    source.buffer = buffer
    source.connect(gain)
    nextStartTime = Math.max(nextStartTime, context.currentTime + BUFFER_AHEAD_SECONDS)
    source.start(nextStartTime)
    nextStartTime += buffer.duration
    pendingBuffers++
    source.onended = () => {
      pendingBuffers--
      notifyIfFinished()
    }
  }
  const notifyIfFinished = () =>
    streamEnded && pendingBuffers === 0 && context.state !== 'closed' && onFinished()
  const close = () => context.state !== 'closed' && void context.close()
  const shared = {
    setVolume: (volume: number) => {
      gain.gain.value = volume
    },
  }
  if (getSpeechFormat() === 'pcm16') {
    return {
      ...shared,
      play: (packet) => {
        streamEnded = false
        const samples = new Int16Array(packet.slice().buffer)
        schedule(
          Float32Array.from(samples, (sample) => sample / 32_768),
          PCM_SAMPLE_RATE,
        )
      },
      end: () => {
        streamEnded = true
        notifyIfFinished()
      },
      stop: close,
    }
  }
  let nextTimestamp = 0
  const decoder = new AudioDecoder({
    output: (audio) => {
      const samples = new Float32Array(audio.numberOfFrames)
      audio.copyTo(samples, { planeIndex: 0, format: 'f32-planar' })
      schedule(samples, audio.sampleRate)
      audio.close()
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
      streamEnded = false
      decoder.decode(new EncodedAudioChunk({ type: 'key', timestamp: nextTimestamp, data: packet.slice() }))
      nextTimestamp += PACKET_DURATION_US
    },
    end: () => {
      const flushedTimestamp = nextTimestamp
      const onFlushed = () => {
        streamEnded = flushedTimestamp === nextTimestamp
        notifyIfFinished()
      }
      // Flushing fails if the player is stopped meanwhile.
      decoder.flush().then(onFlushed, () => {})
    },
    stop: () => {
      if (decoder.state !== 'closed') {
        decoder.close()
      }
      close()
    },
  }
}

let prewarmedPlayer: SpeechPlayer | null = null

/** Opening a player takes longer than decoding a packet, so one is kept ready while speech is expected. */
export function prewarmPlayer(expected: boolean, onFinished: () => void): void {
  if (!expected) {
    prewarmedPlayer?.stop()
  }
  prewarmedPlayer = expected ? (prewarmedPlayer ?? openPlayer(onFinished)) : null
}

/** Returns the prewarmed player, or a new one. */
export function acquirePlayer(volume: number, onFinished: () => void): SpeechPlayer {
  const player = prewarmedPlayer ?? openPlayer(onFinished)
  prewarmedPlayer = null
  player.setVolume(volume)
  return player
}

/** Waits until the page may play audio. Most browsers require a user gesture first. */
export async function waitForAudioUnlock(signal: AbortSignal): Promise<void> {
  const context = new AudioContext()
  const resume = () => void context.resume()
  const events = ['pointerdown', 'keydown'] as const
  try {
    await new Promise<void>((resolve) => {
      context.onstatechange = () => context.state === 'running' && resolve()
      signal.addEventListener('abort', () => resolve())
      for (const event of events) {
        addEventListener(event, resume)
      }
      resume()
    })
  } finally {
    for (const event of events) {
      removeEventListener(event, resume)
    }
    void context.close()
  }
}
