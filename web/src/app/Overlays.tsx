import { type ComponentType, useEffect, useLayoutEffect, useState } from 'react'
import { setOverlay, type Overlay, useOverlayStore } from './overlayStore.ts'
import { ErrorBoundary } from '../components/ErrorBoundary.tsx'
import { handleShortcut } from './shortcuts.ts'

const loads: Readonly<Record<Overlay, () => Promise<{ readonly default: ComponentType }>>> = {
  palette: () => import('./palette/CommandPalette.tsx'),
  keys: () => import('./ShortcutsDialog.tsx'),
}

/** The overlay itself, fetched when it is first wanted; one that did not come is asked for again the next time. */
function useOverlayPart(name: Overlay, ahead: boolean): ComponentType | null {
  const open = useOverlayStore((overlay) => overlay.open === name)
  const [Part, setPart] = useState<ComponentType | null>(null)
  useEffect(() => {
    if (Part || !(open || ahead)) {
      return
    }
    loads[name]().then(
      (part) => setPart(() => part.default),
      () => {
        if (useOverlayStore.getState().open === name) {
          setOverlay(null)
        }
      },
    )
  }, [Part, open, ahead, name])
  return open ? Part : null
}

/** What the keyboard opens over the page. */
export function Overlays() {
  // Whoever opens it types at once, so it has to be there already.
  const Palette = useOverlayPart('palette', true)
  const KeyMap = useOverlayPart('keys', false)
  // Before the page is seen, or the first key is lost.
  useLayoutEffect(() => {
    document.addEventListener('keydown', handleShortcut)
    return () => document.removeEventListener('keydown', handleShortcut)
  }, [])
  return (
    <>
      <Over of={Palette} />
      <Over of={KeyMap} />
    </>
  )
}

const Over = ({ of: Part }: { of: ComponentType | null }) =>
  Part && (
    <ErrorBoundary name="What was opened" fallback={null}>
      <Part />
    </ErrorBoundary>
  )
