import { useEffect } from 'react'
import type { VoiceState } from '../../contract/hubs.gen.ts'
import { stopSpeaking, startListening, readAloud, stopListening } from './live.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { useConnectionStore } from '../../lib/connectionStore.ts'
import { navigate } from '../../lib/navigation.ts'
import { useVoiceStore, useVoicePreferences } from './store.ts'
import './voice-controls.css'

const DOING: Record<VoiceState, string> = {
  idle: '',
  listening: 'Listening',
  hearing: 'Listening',
  transcribing: 'Understanding',
  thinking: 'Thinking',
  speaking: 'Speaking',
}

/** Whoever types means a letter. */
const types = (target: EventTarget | null) =>
  target instanceof Element &&
  target.closest('input, textarea, select, summary, a, button:not(.chat-speak), [contenteditable]') !== null

/** Speaks with Jarvis for as long as the button, or the space bar, is held. */
export function PushToTalkButton() {
  const session = useVoiceStore((voice) => voice.session)
  useEffect(() => {
    if (session === null) {
      return
    }
    useVoiceStore.setState({ session: null })
    navigate(buildPath('chat', session))
  }, [session])
  useEffect(() => {
    const down = (event: KeyboardEvent) => {
      if (event.key !== ' ' || event.ctrlKey || event.altKey || event.metaKey || types(event.target)) {
        return
      }
      event.preventDefault()
      if (!event.repeat) {
        void startListening()
      }
    }
    const up = (event: KeyboardEvent) => event.key === ' ' && stopListening()
    addEventListener('keydown', down)
    addEventListener('keyup', up)
    addEventListener('blur', stopListening)
    return () => {
      removeEventListener('keydown', down)
      removeEventListener('keyup', up)
      removeEventListener('blur', stopListening)
    }
  }, [])
  return (
    <button
      type="button"
      className="btn chat-speak"
      title="Hold this, or the space bar, while you speak"
      onPointerDown={({ currentTarget, pointerId }) => {
        currentTarget.setPointerCapture(pointerId)
        void startListening()
      }}
      onLostPointerCapture={stopListening}
      onContextMenu={(event) => event.preventDefault()}
    >
      Hold to speak
    </button>
  )
}

/** Turns on and off that “hey Jarvis” is heard while the chat is looked at. */
export function WakeWordButton() {
  const wake = useVoicePreferences((choices) => choices.wake)
  return (
    <button
      type="button"
      className="btn chat-wake"
      aria-pressed={wake}
      title="Leave the microphone open, and begin what you say with “hey Jarvis”"
      onClick={() => useVoicePreferences.setState({ wake: !wake })}
    >
      Hey Jarvis
    </button>
  )
}

/** Reads an answer aloud; `as` tells it from others. */
export function ReadAloudButton({ text, as }: { readonly text: string; readonly as: string }) {
  const reading = useVoiceStore((voice) => voice.reading === as)
  return (
    <button type="button" className="chat-again" onClick={() => (reading ? stopSpeaking() : void readAloud(text, as))}>
      {reading ? 'Stop reading' : 'Read aloud'}
    </button>
  )
}

/** What is being done; nobody must take for heard what is not. */
function doingOf(
  { state, microphoneMode: open, connected: linked, playing: sounds }: ReturnType<typeof useVoiceStore.getState>,
  reached: boolean,
  wake: boolean,
) {
  const waits = state === 'listening' || (wake && state === 'idle')
  if (waits && !linked) {
    return reached ? 'Connecting' : 'The server is out of reach, and hears nothing yet'
  }
  if (sounds) {
    return DOING.speaking
  }
  if (waits && open === null) {
    return navigator.userActivation?.hasBeenActive === false
      ? 'Press anywhere to open the microphone'
      : 'Opening the microphone'
  }
  return open === 'wake' && waits ? 'Say “hey Jarvis”' : DOING[state]
}

/** What is being heard, and what became of it. */
export function VoiceTranscript() {
  const voice = useVoiceStore()
  const wake = useVoicePreferences((choices) => choices.wake)
  const reached = useConnectionStore((link) => link.status === 'connected')
  const { microphoneMode: open, level, transcript: heard, error: failure, approvalPhrase: words, playing: sounds, latencyMs: took } = voice
  const doing = doingOf(voice, reached, wake)
  if (doing === '' && failure === null && words === null) {
    return null
  }
  return (
    <div className="chat-heard">
      {open && (
        <i style={{ backgroundSize: `${Math.round(100 * Math.sqrt(level))}% 100%` }} aria-hidden="true" />
      )}
      <p role="status">
        {failure ?? (words === null ? `${doing}… ${heard}` : 'To approve it, hold to speak and say: ')}
        {failure === null && words !== null && <strong>{words}</strong>}
      </p>
      {sounds && (
        <>
          {took !== null && (
            <span className="mono dim" title="From the end of what you said to the first sound of the answer">
              {Math.round(took)} ms
            </span>
          )}
          <button type="button" className="btn" onClick={stopSpeaking}>
            Be quiet
          </button>
        </>
      )}
    </div>
  )
}
