import { useEffect, useRef, useState } from 'react'
import { getCameras, getImage } from './api.ts'
import type { CamerasView } from '../../contract/rest.gen.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { type Asked, useAnswer } from '../../hooks/useAnswer.ts'

/** How long the addresses of pictures are good at least. */
const GOOD = 4 * 60_000

const load = async () => {
  const at = Date.now()
  return { view: await getCameras(), at }
}

/** The cameras as they are. Asked again each minute, for the addresses of their pictures are good for few; what is older
 * than they are is not given. */
export function useCameras(): Asked<CamerasView> {
  const asked = useAnswer('cameras', load)
  const { reload, value } = asked
  const minute = useClockStore(({ now }) => Math.floor(now / 60_000))
  const last = useRef(minute)
  useEffect(() => {
    if (last.current === minute) {
      return
    }
    last.current = minute
    reload()
  }, [minute, reload])
  return { ...asked, value: value && Date.now() - value.at < GOOD ? value.view : null }
}

/** A picture of this server's by its path, as an address for this page alone; null until it is there. */
export function useImageUrl(path: string): string | null {
  const [url, setUrl] = useState<string | null>(null)
  useEffect(() => {
    let own: string | null = null
    let gone = false
    getImage(path).then(
      (blob) => {
        if (gone) {
          return
        }
        own = URL.createObjectURL(blob)
        setUrl(own)
      },
      // Frigate may have deleted it; the words beside it say what happened.
      () => {},
    )
    return () => {
      gone = true
      if (own !== null) {
        URL.revokeObjectURL(own)
      }
    }
  }, [path])
  return url
}
