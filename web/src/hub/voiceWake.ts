import { useLocation } from '../stores/location.ts'
import { useVoiceChoices } from '../stores/voice.ts'

const CHAT = /^\/chat(?:\/|$)/

/** Has “hey Jarvis” heard for as long as the chat is looked at, where that is wanted. */
export function followWake(signal: AbortSignal, attend: (signal: AbortSignal) => Promise<void>): void {
  let left: AbortController | null = null
  const check = () => {
    const wanted = useVoiceChoices.getState().wake && CHAT.test(useLocation.getState().path)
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
  const ends = [useVoiceChoices.subscribe(check), useLocation.subscribe(check)]
  signal.addEventListener('abort', () => {
    for (const end of ends) {
      end()
    }
    check()
  })
  check()
}
