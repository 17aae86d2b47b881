import { type FormEvent, type KeyboardEvent, useEffect, useRef } from 'react'
import { getChatProviders } from './api.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { useChatStore } from './store.ts'

import { VoiceTranscript, PushToTalkButton, WakeWordButton } from '../voice/VoiceControls.tsx'
import './composer.css'

interface Props {
  readonly text: string
  /** Empty for whoever suits. */
  readonly provider: string
  /** What was asked before is put in other words: in its place, or as a new message. */
  readonly editing: 'inPlace' | 'anew' | null
  readonly busy: boolean
  /** Somebody was writing here before it was drawn anew. */
  readonly writing: boolean
  readonly onText: (text: string) => void
  readonly onProvider: (provider: string) => void
  readonly onSend: () => void
  /** Null when nothing is being answered. */
  readonly onStop: (() => void) | null
  readonly onLeave: () => void
}

/** Where one writes, and chooses who answers. */
export function Composer({
  text,
  provider,
  editing,
  busy,
  writing,
  onText,
  onProvider,
  onSend,
  onStop,
  onLeave,
}: Props) {
  const { value } = useAnswer('chat providers', getChatProviders)
  const linked = useChatStore((chats) => chats.connected)
  const field = useRef<HTMLTextAreaElement>(null)
  useEffect(() => {
    if (writing) {
      field.current?.focus()
    }
  }, [writing])
  const submit = (event: FormEvent) => {
    event.preventDefault()
    onSend()
  }
  const key = (event: KeyboardEvent) => {
    if (event.key === 'Escape' && editing !== null) {
      onLeave()
    }
    if (event.key !== 'Enter' || event.shiftKey || event.nativeEvent.isComposing) {
      return
    }
    event.preventDefault()
    onSend()
  }
  const models = value?.filter(({ model }) => model !== null) ?? []
  return (
    <form className="chat-write" onSubmit={submit}>
      {editing !== null && (
        <p className="chat-editing">
          {editing === 'inPlace'
            ? 'This takes the place of what you asked last.'
            : 'This is sent as a new message; what was said and done since stays.'}{' '}
          <button type="button" onClick={onLeave}>
            Leave it
          </button>
        </p>
      )}
      <label>
        <span className="sr-only">Message</span>
        <textarea
          ref={field}
          className="field"
          rows={1}
          maxLength={8000}
          placeholder="Ask Jarvis"
          value={text}
          readOnly={busy}
          onChange={(event) => onText(event.target.value)}
          onKeyDown={key}
        />
      </label>
      <VoiceTranscript />
      <div className="chat-send">
        <p className="chat-away" role="status">
          {!linked && 'Connecting…'}
        </p>
        {models.length > 0 && (
          <select
            className="field"
            aria-label="Who answers"
            value={provider}
            onChange={(event) => onProvider(event.target.value)}
          >
            <option value="">Whoever suits</option>
            {value?.map(({ name, model, unready }) => (
              <option key={name} value={name} disabled={unready !== null}>
                {name}
                {model !== null && ` (${model})`}
                {unready !== null && ', not now'}
              </option>
            ))}
          </select>
        )}
        <WakeWordButton />
        <PushToTalkButton />
        {onStop ? (
          <button type="button" className="btn btn-strong" onClick={onStop}>
            Stop
          </button>
        ) : (
          <button type="submit" className="btn btn-strong" disabled={busy || text.trim() === ''}>
            {busy ? 'Sending…' : 'Send'}
          </button>
        )}
      </div>
    </form>
  )
}
