import { openLiveStream } from './api.ts'
import { sleep } from '../../lib/sleep.ts'

/** Why a video plays no more: the browser cannot, or nothing comes. */
export type PlaybackFailure = 'foreign' | 'silent'

/** Seconds behind the newest picture from which on it is played a little faster, and those that are skipped. */
const BEHIND = 1
const FAR_BEHIND = 3
const NEAR = 0.5

/** Seconds that are kept once there are so many. Browsers remove up to the next keyframe, and some cameras
 * send only one in twenty seconds. */
const KEPT = 25
const MOST = 40

/** Before it is asked for again: a camera may be started anew, and so may Frigate. */
const PAUSES = [1_000, 2_000, 4_000, 8_000, 16_000]

/** What this browser takes videos by; newer iPhones have only the second. */
export const getMediaSourceClass = (): typeof MediaSource | undefined =>
  globalThis.MediaSource ??
  (globalThis as { readonly ManagedMediaSource?: typeof MediaSource }).ManagedMediaSource

/** Milliseconds without a new picture after which a playlist is fetched anew: a camera's first keyframes may take some seconds. */
const STILL = 20_000

/** Milliseconds that a playlist is played by one address: those are good for few minutes, and a minute old at most. */
const GOOD = 150_000

/** Whether a browser that takes videos only by their address plays a live one: iPhones before iOS 17.1 do. */
export const supportsNativeHls = (): boolean =>
  document.createElement('video').canPlayType('application/vnd.apple.mpegurl') !== ''

/** Plays a camera's live video by a playlist until nothing comes any more; null when it was stopped. */
export async function playHlsStream(
  video: HTMLVideoElement,
  address: () => string,
  stop: AbortSignal,
): Promise<PlaybackFailure | null> {
  // What has only begun may be too short for a player: it gets another chance.
  let misses = PAUSES.length - 1
  while (true) {
    // It may take longer than players wait, or say that there is none.
    const answer = await openLiveStream(address(), stop).catch(() => null)
    await answer?.body?.cancel()
    if (!answer) {
      misses++
    } else if (!stop.aborted && (await playFrom(video, address(), stop))) {
      misses = 0
    }
    if (stop.aborted) {
      return null
    }
    const pause = PAUSES[misses++]
    if (pause === undefined) {
      return 'silent'
    }
    await sleep(pause, stop)
  }
}

/** Resolves when it plays no more, or its address gets too old: to whether it played. */
async function playFrom(video: HTMLVideoElement, address: string, stop: AbortSignal) {
  const end = Date.now() + GOOD
  const broken = next(video, 'error')
  video.src = address
  // Who has stopped it looks at something.
  while (!(stop.aborted || video.error) && (Date.now() < end || video.paused)) {
    const at = video.currentTime
    await Promise.race([broken, sleep(STILL, stop)])
    if (video.paused ? video.readyState === video.HAVE_NOTHING : video.currentTime === at) {
      break
    }
  }
  return video.currentTime > 0
}

/** Plays a camera's live video until it cannot be played any more; null when it was stopped. */
export async function playMseStream(
  video: HTMLVideoElement,
  address: string,
  stop: AbortSignal,
): Promise<PlaybackFailure | null> {
  const Source = getMediaSourceClass()
  // What never began is not waited for.
  let misses = PAUSES.length
  const seen = () => {
    misses = 0
  }
  while (Source) {
    const answer = await openLiveStream(address, stop).catch(() => null)
    const type = answer?.headers.get('content-type') ?? ''
    if (answer && !Source.isTypeSupported(type)) {
      await answer.body?.cancel()
      return 'foreign'
    }
    // A player that is given what it cannot read refuses the rest.
    const parts = answer?.body?.getReader()
    if (parts) {
      await play(video, new Source(), type, parts, seen).catch(() => null)
    }
    void parts?.cancel().catch(() => null)
    if (stop.aborted) {
      return null
    }
    const pause = PAUSES[misses++]
    if (pause === undefined) {
      return 'silent'
    }
    await sleep(pause, stop)
  }
  return 'foreign'
}

async function play(
  video: HTMLVideoElement,
  source: MediaSource,
  type: string,
  parts: ReadableStreamDefaultReader<Uint8Array<ArrayBuffer>>,
  seen: () => void,
) {
  const address = URL.createObjectURL(source)
  video.src = address
  await next(source, 'sourceopen')
  URL.revokeObjectURL(address)
  const buffer = source.addSourceBuffer(type)
  for (let part = await parts.read(); !part.done; part = await parts.read()) {
    buffer.appendBuffer(part.value)
    await next(buffer, 'updateend')
    if (video.readyState >= video.HAVE_CURRENT_DATA) {
      seen()
    }
    await follow(video, buffer)
  }
}

/** Stays near the newest picture, and keeps but the last of those before it. */
async function follow(video: HTMLVideoElement, buffer: SourceBuffer) {
  const { buffered } = buffer
  const last = buffered.length - 1
  if (last < 0) {
    return
  }
  const [from, to] = [buffered.start(last), buffered.end(last)]
  const behind = to - video.currentTime
  // Who has stopped it looks at something.
  const runs = !video.paused || video.currentTime === 0
  if (runs && (video.currentTime < from || behind > FAR_BEHIND)) {
    video.currentTime = Math.max(from, to - NEAR)
  }
  video.playbackRate = behind > BEHIND ? 1.1 : 1
  if (to - buffered.start(0) < MOST) {
    return
  }
  buffer.remove(0, to - KEPT)
  await next(buffer, 'updateend')
}

const next = (of: EventTarget, event: string) =>
  new Promise((resolve) => of.addEventListener(event, resolve, { once: true }))
