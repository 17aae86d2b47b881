import { useCallback, useEffect, useRef, useState, useSyncExternalStore } from 'react'
import type { CameraView } from '../../contract/rest.gen.ts'
import { sleep } from '../../lib/sleep.ts'
import { LiveImageStream } from './LiveImageStream.tsx'
import { type PlaybackFailure, getMediaSourceClass, supportsNativeHls, playMseStream, playHlsStream } from './videoPlayback.ts'

const WHY = {
  unknown: 'go2rtc, in Frigate, does not have this camera',
  foreign: 'this browser cannot play the video of this camera',
  silent: 'no video comes from this camera',
}

/** Milliseconds after which a video that did not come is asked for again: Frigate may only have been away. */
const AGAIN = 60_000

/** What a camera sees: its video, or single pictures where that cannot be had, and until it can be. */
export function LiveView({ camera }: { readonly camera: CameraView }) {
  const [ending, setEnding] = useState<PlaybackFailure | null>(null)
  const [tries, setTries] = useState(true)
  const end = useCallback((why: PlaybackFailure | null) => {
    setEnding(why)
    setTries(why === null)
  }, [])
  useEffect(() => {
    if (ending !== 'silent' || tries) {
      return
    }
    const gone = new AbortController()
    void sleep(AGAIN, gone.signal).then(() => gone.signal.aborted || setTries(true))
    return () => gone.abort()
  }, [ending, tries])
  const why = camera.video === null ? 'unknown' : getMediaSourceClass() || supportsNativeHls() ? ending : 'foreign'
  return (
    <>
      {camera.video !== null && (why === null || (why === 'silent' && tries)) && (
        <LiveVideo camera={camera} address={camera.video} hidden={why !== null} onEnd={end} />
      )}
      {why !== null && (
        <>
          <LiveImageStream camera={camera} />
          <p className="dim">Single pictures: {WHY[why]}.</p>
        </>
      )}
    </>
  )
}

const onSeen = (changed: () => void) => {
  const gone = new AbortController()
  for (const event of ['visibilitychange', 'leavepictureinpicture']) {
    document.addEventListener(event, changed, { signal: gone.signal })
  }
  return () => gone.abort()
}

/** A page in the background needs no video, unless that has a window of its own. */
const isSeen = () => !document.hidden || Boolean(document.pictureInPictureElement)

interface Props {
  readonly camera: CameraView
  readonly address: string
  readonly hidden: boolean
  /** Told why it plays no more, and null when it plays. */
  readonly onEnd: (ending: PlaybackFailure | null) => void
}

function LiveVideo({ camera: { title, still, playlist }, address, hidden, onEnd }: Props) {
  const element = useRef<HTMLVideoElement>(null)
  const newest = useRef(playlist)
  useEffect(() => {
    newest.current = playlist
  }, [playlist])
  const seen = useSyncExternalStore(onSeen, isSeen)
  useEffect(() => {
    const video = element.current
    if (!video || !seen) {
      return
    }
    const stop = new AbortController()
    const end = getMediaSourceClass()
      ? playMseStream(video, address, stop.signal)
      : playHlsStream(video, () => newest.current ?? '', stop.signal)
    void end.then((ending) => ending && onEnd(ending))
    return () => {
      stop.abort()
      video.removeAttribute('src')
      video.load()
    }
  }, [address, onEnd, seen])
  return (
    <div className="live-view" data-hidden={hidden} aria-hidden={hidden}>
      <video
        ref={element}
        className="still"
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
