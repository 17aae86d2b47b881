import { sleep } from '../../lib/async/sleep.ts'
import { openLiveStream } from './api.ts'

/** Why playback ended. */
export type PlaybackFailure = 'unsupported' | 'noSignal'

/** Playback speeds up beyond the first lag and skips ahead beyond the second. */
const SPEED_UP_LAG_SECONDS = 1
const SKIP_LAG_SECONDS = 3
const TARGET_LAG_SECONDS = 0.5

/** Browsers trim the buffer up to the next keyframe, and some cameras send one only every 20 seconds. */
const TRIMMED_BUFFER_SECONDS = 25
const MAX_BUFFER_SECONDS = 40

/** A camera or Frigate may be restarting. */
const RETRY_DELAYS_MS = [1_000, 2_000, 4_000, 8_000, 16_000]

/** A player may reject a new playlist until it lists more segments. These retries use the longest delays. */
const NEW_PLAYLIST_RETRIES = 3

/** Newer iPhones have only `ManagedMediaSource`. */
export const getMediaSourceClass = (): typeof MediaSource | undefined =>
  globalThis.MediaSource ??
  (globalThis as { readonly ManagedMediaSource?: typeof MediaSource }).ManagedMediaSource

/** The playlist is reloaded after this long without a new frame. */
const STALL_TIMEOUT_MS = 20_000

/** A signed playlist URL is replaced after this long, before it expires. */
const PLAYLIST_URL_LIFETIME_MS = 150_000

/** iPhones before iOS 17.1 have no Media Source Extensions, but play HLS. */
export const supportsNativeHls = (): boolean =>
  document.createElement('video').canPlayType('application/vnd.apple.mpegurl') !== ''

/** Plays live HLS video until it fails. Resolves to null if it was aborted. */
export async function playHlsStream(
  video: HTMLVideoElement,
  url: () => string,
  signal: AbortSignal,
): Promise<PlaybackFailure | null> {
  // A stream that never had a playlist is not retried.
  let failures = RETRY_DELAYS_MS.length
  let hadPlaylist = false
  while (true) {
    // The first request can take longer than the player waits, or fail.
    const response = await openLiveStream(url(), signal).catch(() => null)
    await response?.body?.cancel()
    if (response && !hadPlaylist) {
      hadPlaylist = true
      failures = RETRY_DELAYS_MS.length - NEW_PLAYLIST_RETRIES
    }
    if (!response) {
      failures++
    } else if (!signal.aborted && (await playFrom(video, url(), signal))) {
      failures = 0
    }
    if (signal.aborted) {
      return null
    }
    const delay = RETRY_DELAYS_MS[failures++]
    if (delay === undefined) {
      return 'noSignal'
    }
    await sleep(delay, signal)
  }
}

/** Resolves when playback stalls or the URL is about to expire, to whether any video played. */
async function playFrom(video: HTMLVideoElement, url: string, signal: AbortSignal) {
  const deadline = Date.now() + PLAYLIST_URL_LIFETIME_MS
  const failed = waitForEvent(video, 'error')
  video.src = url
  // Paused video is not reloaded.
  while (!(signal.aborted || video.error) && (Date.now() < deadline || video.paused)) {
    const position = video.currentTime
    await Promise.race([failed, sleep(STALL_TIMEOUT_MS, signal)])
    if (video.paused ? video.readyState === video.HAVE_NOTHING : video.currentTime === position) {
      break
    }
  }
  return video.currentTime > 0
}

/** Plays live fragmented MP4 until it fails. Resolves to null if it was aborted. */
export async function playMseStream(
  video: HTMLVideoElement,
  url: string,
  signal: AbortSignal,
): Promise<PlaybackFailure | null> {
  const Source = getMediaSourceClass()
  // A stream that never started is not retried.
  let failures = RETRY_DELAYS_MS.length
  const onFrame = () => {
    failures = 0
  }
  while (Source) {
    const response = await openLiveStream(url, signal).catch(() => null)
    const type = response?.headers.get('content-type') ?? ''
    if (response && !Source.isTypeSupported(type)) {
      await response.body?.cancel()
      return 'unsupported'
    }
    // After a decoding error the player rejects all further data, so the stream is reopened.
    const reader = response?.body?.getReader()
    if (reader) {
      await play(video, new Source(), type, reader, onFrame).catch(() => null)
    }
    void reader?.cancel().catch(() => null)
    if (signal.aborted) {
      return null
    }
    const delay = RETRY_DELAYS_MS[failures++]
    if (delay === undefined) {
      return 'noSignal'
    }
    await sleep(delay, signal)
  }
  return 'unsupported'
}

async function play(
  video: HTMLVideoElement,
  source: MediaSource,
  type: string,
  reader: ReadableStreamDefaultReader<Uint8Array<ArrayBuffer>>,
  onFrame: () => void,
) {
  const url = URL.createObjectURL(source)
  video.src = url
  await waitForEvent(source, 'sourceopen')
  URL.revokeObjectURL(url)
  const buffer = source.addSourceBuffer(type)
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    buffer.appendBuffer(chunk.value)
    await waitForEvent(buffer, 'updateend')
    if (video.readyState >= video.HAVE_CURRENT_DATA) {
      onFrame()
    }
    await followLiveEdge(video, buffer)
  }
}

/** Stays near the live edge and trims the buffer. */
async function followLiveEdge(video: HTMLVideoElement, buffer: SourceBuffer) {
  const { buffered } = buffer
  const last = buffered.length - 1
  if (last < 0) {
    return
  }
  const [from, to] = [buffered.start(last), buffered.end(last)]
  const lag = to - video.currentTime
  // Paused video does not skip ahead.
  const isPlaying = !video.paused || video.currentTime === 0
  if (isPlaying && (video.currentTime < from || lag > SKIP_LAG_SECONDS)) {
    video.currentTime = Math.max(from, to - TARGET_LAG_SECONDS)
  }
  video.playbackRate = lag > SPEED_UP_LAG_SECONDS ? 1.1 : 1
  if (to - buffered.start(0) < MAX_BUFFER_SECONDS) {
    return
  }
  buffer.remove(0, to - TRIMMED_BUFFER_SECONDS)
  await waitForEvent(buffer, 'updateend')
}

const waitForEvent = (target: EventTarget, event: string) =>
  new Promise((resolve) => target.addEventListener(event, resolve, { once: true }))
