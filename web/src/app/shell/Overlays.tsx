import { type ComponentType, useEffect, useLayoutEffect, useState } from 'react'
import { ErrorBoundary } from '../../components/status/ErrorBoundary.tsx'
import { closeOverlay, type Overlay, useOverlayStore } from '../overlayStore.ts'
import { handleShortcut } from '../shortcuts/handleShortcut.ts'

const LOADERS: Readonly<Record<Overlay, () => Promise<{ readonly default: ComponentType }>>> = {
  palette: () => import('../palette/CommandPalette.tsx'),
  shortcuts: () => import('../shortcuts/ShortcutsDialog.tsx'),
  terminals: () => import('./TerminalsDialog.tsx'),
}

/** The keyboard shortcuts and the dialogs that they open. */
export function Overlays() {
  // A layout effect, so that no key is lost after the first paint.
  useLayoutEffect(() => {
    document.addEventListener('keydown', handleShortcut)
    return () => document.removeEventListener('keydown', handleShortcut)
  }, [])
  return (
    <>
      <LazyOverlay name="palette" preload />
      <LazyOverlay name="shortcuts" />
      <LazyOverlay name="terminals" />
    </>
  )
}

/** Loads an overlay on demand. Unlike `lazy`, it tries again on the next use after a failure. */
function LazyOverlay({ name, preload = false }: { readonly name: Overlay; readonly preload?: boolean }) {
  const open = useOverlayStore((overlay) => overlay.open === name)
  const [Component, setComponent] = useState<ComponentType | null>(null)
  useEffect(() => {
    if (Component || !(open || preload)) {
      return
    }
    LOADERS[name]().then(
      (module) => setComponent(() => module.default),
      () => {
        if (useOverlayStore.getState().open === name) {
          closeOverlay()
        }
      },
    )
  }, [Component, open, preload, name])
  if (!open || !Component) {
    return null
  }
  return (
    <ErrorBoundary name="The dialog" fallback={null}>
      <Component />
    </ErrorBoundary>
  )
}
