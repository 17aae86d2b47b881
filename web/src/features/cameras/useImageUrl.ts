import { useEffect, useState } from 'react'
import { getImage } from './api.ts'

/** Loads an image that needs the access token. Returns its object URL, or null until it is loaded. */
export function useImageUrl(path: string): string | null {
  const [url, setUrl] = useState<string | null>(null)
  useEffect(() => {
    let objectUrl: string | null = null
    let cancelled = false
    getImage(path).then(
      (blob) => {
        if (cancelled) {
          return
        }
        objectUrl = URL.createObjectURL(blob)
        setUrl(objectUrl)
      },
      // Frigate may have deleted the image. The text beside it still describes the event.
      () => {},
    )
    return () => {
      cancelled = true
      if (objectUrl !== null) {
        URL.revokeObjectURL(objectUrl)
      }
    }
  }, [path])
  return url
}
