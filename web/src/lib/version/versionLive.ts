import { useConnectionStore } from '../api/connectionStore.ts'
import { navigate } from '../routing/navigation.ts'
import { registerServiceWorker } from './serviceWorker.ts'
import { getIndexHtml } from './versionApi.ts'
import { markUpdateAvailable, useVersionStore } from './versionStore.ts'

const RELOADED_BUILD_KEY = 'jarvis-left-version'

/** The hashed name of the entry script identifies the build. */
const getEntryScript = (): string | null =>
  document.querySelector('script[type="module"][src]')?.getAttribute('src') ?? null

/** Returns true if the server has a different build. Returns false if the check fails. */
async function checkVersion(): Promise<boolean> {
  const script = getEntryScript()
  if (script === null) {
    return false
  }
  try {
    const html = await getIndexHtml()
    if (html.includes(`"${script}"`) || !html.includes('id="root"')) {
      return false
    }
  } catch {
    return false
  }
  markUpdateAvailable()
  return true
}

/** Reloads an unattended page. Each build reloads only once, so that a cached page cannot cause a loop. */
export function reloadForNewVersion(): void {
  const script = getEntryScript() ?? ''
  if (sessionStorage.getItem(RELOADED_BUILD_KEY) === script) {
    return
  }
  sessionStorage.setItem(RELOADED_BUILD_KEY, script)
  location.reload()
}

/** Detects a new build on the server. The chunks of the running build are no longer available then. */
export function watchForNewVersion(): void {
  addEventListener('vite:preloadError', () => {
    void checkVersion().then((isNewer) => useVersionStore.setState({ chunkLoadFailed: !isNewer }))
  })
  // The server may have been upgraded while it was unreachable.
  useConnectionStore.subscribe(({ status }, previous) => {
    if (status === 'connected' && previous.status === 'reconnecting') {
      void checkVersion()
    }
  })
  if (import.meta.env.PROD) {
    registerServiceWorker(markUpdateAvailable, navigate)
  }
}
