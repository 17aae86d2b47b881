import { useCallback, useEffect, useRef, useState, useSyncExternalStore } from 'react'
import type { CameraView } from '../../contract/rest.gen.ts'
import { sleep } from '../../lib/async/sleep.ts'
import { LiveImageStream } from './LiveImageStream.tsx'
import {
  getMediaSourceClass,
  type PlaybackFailure,
  playHlsStream,
  playMseStream,
  supportsNativeHls,
} from './videoPlayback.ts'

const fallbackReasons = {
  unknown: 'this camera has no go2rtc stream in Frigate',
  unsupported: 'this browser does not support the video format',
  noSignal: 'the camera is not sending video',
}

/** Video is retried after this delay, because Frigate may only have been restarting. */
const RETRY_DELAY_MS = 60_000

/** Live video, with still images as a fallback. */
export function LiveView({ camera }: { readonly camera: CameraView }) {
  const [failure, setFailure] = useState<PlaybackFailure | null>(null)
  const [retrying, setRetrying] = useState(true)
  const handleEnd = useCallback((reason: PlaybackFailure | null) => {
    setFailure(reason)
    setRetrying(reason === null)
  }, [])
  useEffect(() => {
    if (failure !== 'noSignal' || retrying) {
      return
    }
    const controller = new AbortController()
    void sleep(RETRY_DELAY_MS, controller.signal).then(() => controller.signal.aborted || setRetrying(true))
    return () => controller.abort()
  }, [failure, retrying])
  const playbackFailure = getMediaSourceClass() || supportsNativeHls() ? failure : 'unsupported'
  const reason = camera.video === null ? 'unknown' : playbackFailure
  return (
    <>
      {camera.video !== null && (reason === null || (reason === 'noSignal' && retrying)) && (
        <LiveVideo camera={camera} url={camera.video} hidden={reason !== null} onEnd={handleEnd} />
      )}
      {reason !== null && (
        <>
          <LiveImageStream camera={camera} />
          <p className="dim">Showing still images: {fallbackReasons[reason]}.</p>
        </>
      )}
    </>
  )
}

const subscribeToVisibility = (onChange: () => void) => {
  const controller = new AbortController()
  for (const event of ['visibilitychange', 'leavepictureinpicture']) {
    document.addEventListener(event, onChange, { signal: controller.signal })
  }
  return () => controller.abort()
}

/** A background tab needs no video, except in picture-in-picture mode. */
const isVisible = () => !document.hidden || Boolean(document.pictureInPictureElement)

interface Props {
  readonly camera: CameraView
  readonly url: string
  readonly hidden: boolean
  /** Called with the failure when playback ends, and with null when it starts. */
  readonly onEnd: (failure: PlaybackFailure | null) => void
}

function LiveVideo({ camera: { title, still, playlist }, url, hidden, onEnd }: Props) {
  const element = useRef<HTMLVideoElement>(null)
  const latestPlaylist = useRef(playlist)
  useEffect(() => {
    latestPlaylist.current = playlist
  }, [playlist])
  const visible = useSyncExternalStore(subscribeToVisibility, isVisible)
  useEffect(() => {
    const video = element.current
    if (!video || !visible) {
      return
    }
    const controller = new AbortController()
    const playback = getMediaSourceClass()
      ? playMseStream(video, url, controller.signal)
      : playHlsStream(video, () => latestPlaylist.current ?? '', controller.signal)
    void playback.then((result) => result && onEnd(result))
    return () => {
      controller.abort()
      video.removeAttribute('src')
      video.load()
    }
  }, [url, onEnd, visible])
  return (
    <div className="live-view" data-hidden={hidden} aria-hidden={hidden}>
      <video
        ref={element}
        className="camera-image"
        aria-label={`${title}, live`}
        poster={still}
        onPlaying={() => onEnd(null)}
        autoPlay
        muted
        playsInline
        controls={!hidden}
        disableRemotePlayback
      />
    </div>
  )
}
