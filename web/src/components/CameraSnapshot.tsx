import { useState } from 'react'

interface Props {
  /** A signed URL, which already has a query string. */
  readonly src: string
  readonly alt: string
  /** A new value reloads the image. */
  readonly refreshKey?: number
}

/** A camera image. A renewed signature does not reload it, unless `refreshKey` changes or the old URL failed. */
export function CameraSnapshot({ src, alt, refreshKey }: Props) {
  const [image, setImage] = useState({ src, refreshKey, failed: false })
  if (image.refreshKey !== refreshKey || (image.failed && image.src !== src)) {
    setImage({ src, refreshKey, failed: false })
  }
  return (
    // Not lazy-loaded: the signature could expire before the image scrolls into view.
    <img
      className="camera-image"
      src={image.refreshKey === undefined ? image.src : `${image.src}&at=${image.refreshKey}`}
      alt={alt}
      onError={() => setImage((current) => ({ ...current, failed: true }))}
    />
  )
}
