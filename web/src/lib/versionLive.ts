import { getIndexHtml } from './versionApi.ts'
import { registerServiceWorker } from './serviceWorker.ts'
import { useConnectionStore } from './connectionStore.ts'
import { navigate } from './navigation.ts'
import { markUpdateAvailable, useVersionStore } from './versionStore.ts'

const LEFT = 'jarvis-left-version'

/** Each build names its first script anew. */
const entry = (): string | null =>
  document.querySelector('script[type="module"][src]')?.getAttribute('src') ?? null

/** Asks the server whether it hands out another page than this one; while it cannot say, it does not. */
export async function checkVersion(): Promise<boolean> {
  const mine = entry()
  if (mine === null) {
    return false
  }
  try {
    const now = await getIndexHtml()
    if (now.includes(`"${mine}"`) || !now.includes('id="root"')) {
      return false
    }
  } catch {
    return false
  }
  markUpdateAvailable()
  return true
}

/** For a page that nobody stands before: takes up the server's version, each build trying it once. */
export function reloadForNewVersion(): void {
  const mine = entry() ?? ''
  if (sessionStorage.getItem(LEFT) === mine) {
    return
  }
  sessionStorage.setItem(LEFT, mine)
  location.reload()
}

/** Notices when the server hands out another page than this one, whose lazy parts are then gone. */
export function watchForNewVersion(): void {
  addEventListener('vite:preloadError', () => {
    void checkVersion().then((isNewer) => useVersionStore.setState({ chunkLoadFailed: !isNewer }))
  })
  // A server that was away may have come back as another.
  useConnectionStore.subscribe(({ status }, before) => {
    if (status === 'connected' && before.status === 'reconnecting') {
      void checkVersion()
    }
  })
  if (import.meta.env.PROD) {
    registerServiceWorker(markUpdateAvailable, navigate)
  }
}
