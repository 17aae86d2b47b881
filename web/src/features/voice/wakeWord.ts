import { usePathname } from '../../lib/routing/navigation.ts'
import { useVoicePreferences } from './store.ts'

const CHAT_PATH = /^\/chat(?:\/|$)/

/** Runs `listen` while the wake word is enabled and the assistant's page is open. */
export function watchWakeWord(signal: AbortSignal, listen: (signal: AbortSignal) => Promise<void>): void {
  let listener: AbortController | null = null
  const update = () => {
    const enabled = useVoicePreferences.getState().wake && CHAT_PATH.test(usePathname.getState().path)
    if (!enabled || signal.aborted) {
      listener?.abort()
      listener = null
    } else if (listener === null) {
      listener = new AbortController()
      void listen(listener.signal)
    }
  }
  const unsubscribeFromPreferences = useVoicePreferences.subscribe(update)
  const unsubscribeFromPath = usePathname.subscribe(update)
  signal.addEventListener('abort', () => {
    unsubscribeFromPreferences()
    unsubscribeFromPath()
    update()
  })
  update()
}
