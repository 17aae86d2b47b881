import { Mic } from 'lucide-react'
import { useEffect } from 'react'
import type { VoiceState } from '../../contract/hubs.gen.ts'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { formatElapsed } from '../../lib/format.ts'
import { navigate } from '../../lib/routing/navigation.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { readAloud, startListening, stopListening, stopSpeaking } from './live.ts'
import { useVoicePreferences, useVoiceStore, type VoiceStoreState } from './store.ts'
import './voice-controls.css'

const stateLabels: Record<VoiceState, string> = {
  idle: '',
  listening: 'Listening',
  hearing: 'Listening',
  transcribing: 'Transcribing',
  thinking: 'Thinking',
  speaking: 'Speaking',
}

/** The space bar keeps its usual function in these elements. */
const usesSpaceBar = (target: EventTarget | null) =>
  target instanceof Element &&
  target.closest(
    'input, textarea, select, summary, a, button:not(.voice-push-to-talk), [role=menu], [contenteditable]',
  ) !== null

/** Records while the button or the space bar is held. */
export function PushToTalkButton() {
  const session = useVoiceStore((state) => state.session)
  useEffect(() => {
    if (session !== null) {
      useVoiceStore.setState({ session: null })
      navigate(buildPath('chat', session))
    }
  }, [session])
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== ' ' || event.ctrlKey || event.altKey || event.metaKey || usesSpaceBar(event.target)) {
        return
      }
      event.preventDefault()
      if (!event.repeat) {
        void startListening()
      }
    }
    const onKeyUp = (event: KeyboardEvent) => event.key === ' ' && stopListening()
    addEventListener('keydown', onKeyDown)
    addEventListener('keyup', onKeyUp)
    addEventListener('blur', stopListening)
    return () => {
      removeEventListener('keydown', onKeyDown)
      removeEventListener('keyup', onKeyUp)
      removeEventListener('blur', stopListening)
    }
  }, [])
  return (
    <button
      type="button"
      className="btn voice-push-to-talk"
      title="Hold this button or the space bar while you speak"
      onPointerDown={({ currentTarget, pointerId }) => {
        currentTarget.setPointerCapture(pointerId)
        void startListening()
      }}
      onLostPointerCapture={stopListening}
      onContextMenu={(event) => event.preventDefault()}
    >
      <Mic size={14} /> Hold to speak
    </button>
  )
}

export function WakeWordButton() {
  const enabled = useVoicePreferences((preferences) => preferences.wake)
  return (
    <button
      type="button"
      className="btn voice-wake-word"
      aria-pressed={enabled}
      title="Keep the microphone on and start each request with “hey Jarvis”"
      onClick={() => useVoicePreferences.setState({ wake: !enabled })}
    >
      Wake word
    </button>
  )
}

/** `id` identifies the text while it is being read. */
export function ReadAloudButton({ text, id }: { readonly text: string; readonly id: string }) {
  const isReading = useVoiceStore((state) => state.reading === id)
  return (
    <button
      type="button"
      className="btn btn-bare btn-small"
      onClick={() => (isReading ? stopSpeaking() : void readAloud(text, id))}
    >
      {isReading ? 'Stop reading' : 'Read aloud'}
    </button>
  )
}

/** Says "Listening" only while audio actually reaches the server. */
function getStatusLabel(voice: VoiceStoreState, serverReachable: boolean, wakeWordEnabled: boolean): string {
  const expectsSpeech = voice.state === 'listening' || (wakeWordEnabled && voice.state === 'idle')
  if (expectsSpeech && !voice.connected) {
    return serverReachable ? 'Connecting' : 'Not listening: the server is unreachable'
  }
  if (voice.playing) {
    return stateLabels.speaking
  }
  if (expectsSpeech && voice.microphoneMode === null) {
    return navigator.userActivation?.hasBeenActive === false
      ? 'Click anywhere to turn on the microphone'
      : 'Turning on the microphone'
  }
  return voice.microphoneMode === 'wake' && expectsSpeech ? 'Say “hey Jarvis”' : stateLabels[voice.state]
}

/** The input level, transcript and playback status. Without `voiceInput`, the wake word is not announced. */
export function VoiceTranscript({ voiceInput = true }: { readonly voiceInput?: boolean }) {
  const voice = useVoiceStore()
  const wakeWordEnabled = useVoicePreferences((preferences) => preferences.wake)
  const serverReachable = useConnectionStore((connection) => connection.status === 'connected')
  const { microphoneMode, level, transcript, error, approvalPhrase, playing, latencyMs } = voice
  const label = getStatusLabel(voice, serverReachable, voiceInput && wakeWordEnabled)
  if (label === '' && error === null && approvalPhrase === null) {
    return null
  }
  const status =
    approvalPhrase === null ? (
      `${label}… ${transcript}`
    ) : (
      <>
        To approve, hold to speak and say: <strong>{approvalPhrase}</strong>
      </>
    )
  return (
    <div className="voice-transcript">
      {microphoneMode && (
        <i style={{ backgroundSize: `${Math.round(100 * Math.sqrt(level))}% 100%` }} aria-hidden="true" />
      )}
      <p role="status">{error ?? status}</p>
      {playing && latencyMs !== null && (
        <span className="dim" title="Time from the end of your request to the start of the spoken answer">
          {formatElapsed(latencyMs)}
        </span>
      )}
      {playing && (
        <button type="button" className="btn" onClick={stopSpeaking}>
          Stop speaking
        </button>
      )}
    </div>
  )
}
