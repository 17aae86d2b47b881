import { useLocation } from '../../lib/navigation.ts'
import { useVoicePreferences } from './store.ts'

const CHAT = /^\/chat(?:\/|$)/

/** Has “hey Jarvis” heard for as long as the chat is looked at, where that is wanted. */
export function watchWakeWord(signal: AbortSignal, attend: (signal: AbortSignal) => Promise<void>): void {
  let left: AbortController | null = null
  const check = () => {
    const wanted = useVoicePreferences.getState().wake && CHAT.test(useLocation.getState().path)
    if (wanted && !signal.aborted) {
      if (left !== null) {
        return
      }
      left = new AbortController()
      void attend(left.signal)
    } else {
      left?.abort()
      left = null
    }
  }
  const ends = [useVoicePreferences.subscribe(check), useLocation.subscribe(check)]
  signal.addEventListener('abort', () => {
    for (const end of ends) {
      end()
    }
    check()
  })
  check()
}
