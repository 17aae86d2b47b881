import { useEffect, useRef, useState } from 'react'
import type { CameraView } from '../../contract/rest.gen.ts'

/** An MJPEG stream. It keeps playing when its signed URL is renewed. */
export function LiveImageStream({ camera: { live, title } }: { readonly camera: CameraView }) {
  const image = useRef<HTMLImageElement>(null)
  const [attempt, setAttempt] = useState({ src: live })
  const [failed, setFailed] = useState(false)
  const retry = () => {
    setFailed(false)
    setAttempt({ src: live })
  }
  // The old URL may have expired.
  if (failed && attempt.src !== live) {
    retry()
  }
  useEffect(() => {
    const element = image.current
    if (!element) {
      return
    }
    element.src = attempt.src
    // Browsers can keep loading the stream of a removed image.
    return () => element.removeAttribute('src')
  }, [attempt])
  return (
    <div className="live-view">
      <img
        ref={image}
        className="camera-image"
        alt={`${title}, live`}
        onError={() => setFailed(true)}
        hidden={failed}
      />
      {failed && (
        <p role="status">
          No images from {title}.{' '}
          <button type="button" className="btn" onClick={retry}>
            Retry
          </button>
        </p>
      )}
    </div>
  )
}
