import { useEffect, useRef, useState } from 'react'
import type { CameraView } from '../../contract/rest.gen.ts'

/** What a camera sees, some pictures a second. The stream is kept while its address is renewed, and closed with the picture. */
export function LiveImageStream({ camera: { live, title } }: { readonly camera: CameraView }) {
  const picture = useRef<HTMLImageElement>(null)
  const [tried, setTried] = useState({ src: live })
  const [broken, setBroken] = useState(false)
  const again = () => {
    setBroken(false)
    setTried({ src: live })
  }
  // It may only have been too old.
  if (broken && tried.src !== live) {
    again()
  }
  useEffect(() => {
    const element = picture.current
    if (!element) {
      return
    }
    element.src = tried.src
    // A browser may go on reading for a picture that is no longer shown.
    return () => element.removeAttribute('src')
  }, [tried])
  return (
    <div className="live-view">
      <img
        ref={picture}
        className="still"
        alt={`${title}, live`}
        onError={() => setBroken(true)}
        hidden={broken}
      />
      {broken && (
        <p role="status">
          No pictures come from {title}.{' '}
          <button type="button" className="btn" onClick={again}>
            Try again
          </button>
        </p>
      )}
    </div>
  )
}
