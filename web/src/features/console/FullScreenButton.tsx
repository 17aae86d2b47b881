import { Maximize, Minimize } from 'lucide-react'
import { useState, useSyncExternalStore } from 'react'

function subscribe(onChange: () => void): () => void {
  document.addEventListener('fullscreenchange', onChange)
  return () => document.removeEventListener('fullscreenchange', onChange)
}

/** Shows the whole document in full screen, so that dialogs stay visible. */
export function FullScreenButton({ onToggled }: { readonly onToggled: () => void }) {
  const isFullScreen = useSyncExternalStore(subscribe, () => Boolean(document.fullscreenElement))
  const [isRefused, setIsRefused] = useState(false)
  if (isRefused) {
    return <span role="alert">The browser did not allow full screen.</span>
  }
  if (!document.fullscreenEnabled) {
    return null
  }

  const toggle = () => {
    const request = isFullScreen ? document.exitFullscreen() : document.documentElement.requestFullscreen()
    request.then(onToggled, () => setIsRefused(true))
  }
  return (
    <button type="button" className="btn" onClick={toggle}>
      {isFullScreen ? <Minimize size={14} aria-hidden="true" /> : <Maximize size={14} aria-hidden="true" />}
      {isFullScreen ? 'Exit full screen' : 'Full screen'}
    </button>
  )
}
