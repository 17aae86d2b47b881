import { createStore } from '../lib/createStore.ts'

export type Overlay = 'palette' | 'shortcuts' | 'terminals'

interface OverlayState {
  readonly open: Overlay | null
  /** Text that was typed while the palette's code was still loading. */
  readonly typed: string
}

/** The shell's own dialogs. At most one is open. */
export const useOverlayStore = createStore<OverlayState>('overlay', () => ({ open: null, typed: '' }))

export const setOverlay = (open: Overlay | null): void => useOverlayStore.setState({ open, typed: '' })

export const closeOverlay = (): void => setOverlay(null)

/** Applies a key to the buffered text. Returns false if the key does not edit text. */
export function bufferTypeAhead(key: string): boolean {
  const { typed } = useOverlayStore.getState()
  if (key === 'Backspace') {
    useOverlayStore.setState({ typed: typed.slice(0, -1) })
    return true
  }
  if ([...key].length === 1) {
    useOverlayStore.setState({ typed: typed + key })
    return true
  }
  return false
}

/** The assistant drawer stays open across pages and dialogs. */
export const useAssistantStore = createStore('assistant', () => ({ open: false }))

export const toggleAssistant = (): void => useAssistantStore.setState(({ open }) => ({ open: !open }))

export const closeAssistant = (): void => useAssistantStore.setState({ open: false })
