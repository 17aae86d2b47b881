import { useState } from 'react'

interface Props {
  /** Signed, so that it has a query already. */
  readonly src: string
  readonly alt: string
  /** Another number fetches it anew. */
  readonly refreshKey?: number
}

/** A picture of a camera, in the shape that they have. An address that is renewed means the same picture: it is taken
 * when that is to be fetched anew, or was refused, as one is that is minutes old. */
export function CameraSnapshot({ src, alt, refreshKey: at }: Props) {
  const [shown, setShown] = useState({ src, at, refused: false })
  if (shown.at !== at || (shown.refused && shown.src !== src)) {
    setShown({ src, at, refused: false })
  }
  return (
    // Never put off until it is scrolled to: its address would be too old by then.
    <img
      className="still"
      src={shown.at === undefined ? shown.src : `${shown.src}&at=${shown.at}`}
      alt={alt}
      onError={() => setShown((old) => ({ ...old, refused: true }))}
    />
  )
}
