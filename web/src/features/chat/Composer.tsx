import { type FormEvent, type KeyboardEvent, useEffect, useRef } from 'react'
import type { ChatProvider } from '../../contract/rest.gen.ts'
import { PushToTalkButton, VoiceTranscript, WakeWordButton } from '../voice/VoiceControls.tsx'
import { useChatStore } from './store.ts'
import { useChatProviders } from './useChatProviders.ts'
import './composer.css'

const MAX_MESSAGE_LENGTH = 8_000

const editNotices = {
  replace: 'This replaces your last message.',
  resend: 'This will be sent as a new message. Earlier messages and actions are kept.',
}

export type EditMode = keyof typeof editNotices

interface Props {
  readonly text: string
  readonly editMode: EditMode | null
  readonly sending: boolean
  readonly focusOnMount: boolean
  readonly voiceInput: boolean
  readonly onChange: (text: string) => void
  readonly onSend: () => void
  /** Null while no answer is in progress. */
  readonly onStop: (() => void) | null
  readonly onCancelEdit: () => void
}

export function Composer({
  text,
  editMode,
  sending,
  focusOnMount,
  voiceInput,
  onChange,
  onSend,
  onStop,
  onCancelEdit,
}: Props) {
  const connected = useChatStore((state) => state.connected)
  const input = useRef<HTMLTextAreaElement>(null)
  const shouldFocus = focusOnMount || editMode !== null
  useEffect(() => {
    if (shouldFocus) {
      input.current?.focus()
    }
  }, [shouldFocus])
  const onSubmit = (event: FormEvent) => {
    event.preventDefault()
    onSend()
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Escape' && editMode !== null) {
      event.preventDefault()
      onCancelEdit()
    } else if (event.key === 'Enter' && !event.shiftKey && !event.nativeEvent.isComposing) {
      onSubmit(event)
    }
  }
  return (
    <form className="composer" onSubmit={onSubmit}>
      {editMode !== null && (
        <p className="composer-editing">
          {editNotices[editMode]}{' '}
          <button type="button" className="link" onClick={onCancelEdit}>
            Cancel edit
          </button>
        </p>
      )}
      <textarea
        ref={input}
        className="field"
        aria-label="Message"
        rows={1}
        maxLength={MAX_MESSAGE_LENGTH}
        placeholder="Ask Jarvis"
        value={text}
        readOnly={sending}
        onChange={(event) => onChange(event.target.value)}
        onKeyDown={onKeyDown}
      />
      <VoiceTranscript voiceInput={voiceInput} />
      <div className="composer-controls">
        <p className="composer-status" role="status">
          {!connected && 'Connecting…'}
        </p>
        <ProviderSelect />
        {voiceInput && <WakeWordButton />}
        {voiceInput && <PushToTalkButton />}
        {onStop ? (
          <button type="button" className="btn btn-strong" onClick={onStop}>
            Stop answer
          </button>
        ) : (
          <button type="submit" className="btn btn-strong" disabled={sending || text.trim() === ''}>
            {sending ? 'Sending…' : 'Send'}
          </button>
        )}
      </div>
    </form>
  )
}

function getProviderLabel({ name, model, unready }: ChatProvider): string {
  const label = model === null ? name : `${name} (${model})`
  return unready === null ? label : `${label}, unavailable`
}

function ProviderSelect() {
  const providers = useChatProviders()
  const selected = useChatStore((state) => state.selectedProvider)
  if (providers.every(({ model }) => model === null)) {
    return null
  }
  return (
    <select
      className="field"
      aria-label="Model"
      value={selected}
      onChange={(event) => useChatStore.setState({ selectedProvider: event.target.value })}
    >
      <option value="">Automatic</option>
      {providers.map((provider) => (
        <option key={provider.name} value={provider.name} disabled={provider.unready !== null}>
          {getProviderLabel(provider)}
        </option>
      ))}
    </select>
  )
}
