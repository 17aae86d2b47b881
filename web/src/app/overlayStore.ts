import { create } from 'zustand'

export type Overlay = 'palette' | 'keys'

interface Over {
  readonly open: Overlay | null
  /** What was typed since it was opened and before it was there to take it. */
  readonly typed: string
}

/** What lies over the page, one thing at a time. */
export const useOverlayStore = create<Over>(() => ({ open: null, typed: '' }))

export const setOverlay = (open: Overlay | null): void => useOverlayStore.setState({ open, typed: '' })

/** Keeps what a key writes for an overlay that is still being fetched; false if the key writes nothing. */
export function bufferTypeAhead(key: string): boolean {
  const { typed } = useOverlayStore.getState()
  if (key === 'Backspace') {
    useOverlayStore.setState({ typed: typed.slice(0, -1) })
  } else if ([...key].length === 1) {
    useOverlayStore.setState({ typed: typed + key })
  } else {
    return false
  }
  return true
}
