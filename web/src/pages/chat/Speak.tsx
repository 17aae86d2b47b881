import { useEffect } from 'react'
import type { VoiceState } from '../../contract/hubs.gen.ts'
import { hush, listen, read, release } from '../../hub/voice.ts'
import { path } from '../../lib/match.ts'
import { useLink } from '../../stores/link.ts'
import { navigate } from '../../stores/location.ts'
import { useVoice, useVoiceChoices } from '../../stores/voice.ts'
import './speak.css'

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
export function SpeakButton() {
  const session = useVoice((voice) => voice.session)
  useEffect(() => {
    if (session === null) {
      return
    }
    useVoice.setState({ session: null })
    navigate(path('chat', session))
  }, [session])
  useEffect(() => {
    const down = (event: KeyboardEvent) => {
      if (event.key !== ' ' || event.ctrlKey || event.altKey || event.metaKey || types(event.target)) {
        return
      }
      event.preventDefault()
      if (!event.repeat) {
        void listen()
      }
    }
    const up = (event: KeyboardEvent) => event.key === ' ' && release()
    addEventListener('keydown', down)
    addEventListener('keyup', up)
    addEventListener('blur', release)
    return () => {
      removeEventListener('keydown', down)
      removeEventListener('keyup', up)
      removeEventListener('blur', release)
    }
  }, [])
  return (
    <button
      type="button"
      className="btn chat-speak"
      title="Hold this, or the space bar, while you speak"
      onPointerDown={({ currentTarget, pointerId }) => {
        currentTarget.setPointerCapture(pointerId)
        void listen()
      }}
      onLostPointerCapture={release}
      onContextMenu={(event) => event.preventDefault()}
    >
      Hold to speak
    </button>
  )
}

/** Turns on and off that “hey Jarvis” is heard while the chat is looked at. */
export function WakeButton() {
  const wake = useVoiceChoices((choices) => choices.wake)
  return (
    <button
      type="button"
      className="btn chat-wake"
      aria-pressed={wake}
      title="Leave the microphone open, and begin what you say with “hey Jarvis”"
      onClick={() => useVoiceChoices.setState({ wake: !wake })}
    >
      Hey Jarvis
    </button>
  )
}

/** Reads an answer aloud; `as` tells it from others. */
export function ReadButton({ text, as }: { readonly text: string; readonly as: string }) {
  const reading = useVoice((voice) => voice.reading === as)
  return (
    <button type="button" className="chat-again" onClick={() => (reading ? hush() : void read(text, as))}>
      {reading ? 'Stop reading' : 'Read aloud'}
    </button>
  )
}

/** What is being done; nobody must take for heard what is not. */
function doingOf(
  { state, open, linked, sounds }: ReturnType<typeof useVoice.getState>,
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
export function Heard() {
  const voice = useVoice()
  const wake = useVoiceChoices((choices) => choices.wake)
  const reached = useLink((link) => link.status === 'connected')
  const { open, level, heard, failure, words, sounds, took } = voice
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
          <button type="button" className="btn" onClick={hush}>
            Be quiet
          </button>
        </>
      )}
    </div>
  )
}
